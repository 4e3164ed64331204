internal import Consensus
internal import QuorumCore
internal import ServiceRecords

/// The number of tasks whose answers are read at a time.
private let batchSize = 500

/// The condition that a label leaves out something that a quorum has marked. SQL cannot test it, so it only rules out
/// the tasks without dissent, and the answers to the other tasks are read.
extension TaskQuery {
    /// The matches that a caller will read from a query in ascending ID order.
    struct Window {
        let after: TaskID?
        let limit: Int
    }

    /// Adds the condition. Call this last, so that the other conditions narrow the tasks to read.
    ///
    /// - Complexity: O(*n*) in the answers to the settled tasks with dissent, up to the last task of the window.
    mutating func require(omittedMarks isRequired: Bool, in window: Window?, db: any Connection) throws(StoreError) {
        let tasks = try tasksOmittingMarks(in: window, areMatches: isRequired, db: db)
        let list = ([0] + tasks.map(\.value)).map { String($0) }.joined(separator: ", ")
        require("t.id \(isRequired ? "IN" : "NOT IN") (\(list))")
    }

    /// - Parameter areMatches: Whether these tasks fill the window. Otherwise the remaining tasks fill it.
    private func tasksOmittingMarks(in window: Window?, areMatches: Bool, db: any Connection) throws(StoreError)
        -> [TaskID]
    {
        guard project.form.questions.contains(where: \.hasMarks) else { return [] }
        var candidates = self
        candidates.require("t.state = 'settled' AND d.votes > 1", joining: .consensus)
        // An answer supports segments, or a reviewer's relations, if it only resembles them.
        if !project.form.questions.contains(where: { $0.kind == .segments }) {
            candidates.require("d.support < d.votes OR d.method = '\(ConsensusLabel.adjudicated)'")
        }
        let question = project.formQuestion
        var found: [TaskID] = []
        var last = window?.after ?? TaskID(0)
        var readCount = 0
        while (areMatches ? found.count : readCount - found.count) < window?.limit ?? .max {
            var query = candidates
            query.require("t.id > \(query.bind(last))")
            let labels = try db.queryOnce(
                "SELECT t.id, d.label, d.votes, t.extra_agree \(query.clauses) ORDER BY t.id LIMIT \(batchSize)",
                query.arguments
            ).decodeAll { (row) throws(StoreError) -> (task: TaskID, text: String, votes: Int, extraAgree: Int) in
                try (row.next(), row.next(), row.next(), row.next())
            }
            let votes = Dictionary(grouping: try db.countedVotes(on: labels.map(\.task)), by: \.task)
            found += labels.filter { label in
                let answers = votes[label.task, default: []].prefix(label.votes).map(\.answer)
                return question.omitsMarks(label.text, of: answers, extraAgree: label.extraAgree)
            }.map(\.task)
            guard labels.count == batchSize else { break }
            readCount += batchSize
            last = labels[batchSize - 1].task
        }
        return found
    }
}
