package import QuorumCore

/// How the author of an answer saw a task's options. It explains a comment such as "the first is better".
package struct Presentation: Sendable, Hashable {
    let task: TaskID
    let annotator: UserID
    /// Whether `b` came first in a comparison.
    package let isSwapped: Bool

    /// The names of the options, in the order in which they were shown. nil if the form shuffles nothing.
    package func order(in form: Form, fields: TaskFields) -> [String]? {
        guard let question = form.shuffledQuestion else { return nil }
        guard question.kind == .ranking else { return (isSwapped ? [1, 0] : [0, 1]).map(question.optionName) }
        return ShownOrder.positions(of: question, fields, in: task, for: annotator).map(question.optionName)
    }
}

extension Form {
    /// The question that decides the order of the options on the screen.
    package var shuffledQuestion: QuestionSettings? {
        let rankings = questions.filter { $0.kind == .ranking }
        return rankings.first { !$0.options.isEmpty } ?? questions.first { $0.kind.hasTextPair } ?? rankings.first
    }

    /// The comments that may refer to options by their places.
    package var commentsOnShuffledOptions: [QuestionSettings] {
        shuffledQuestion == nil ? [] : questions.filter { !$0.isVoted }
    }
}

extension QuestionSettings {
    /// The option's label or field, or its list with its place from 1, such as `replies 2`.
    package func optionName(at position: Int) -> String {
        if options.count == 1 { return "\(options[0]) \(position + 1)" }
        return (options.isEmpty ? labels : options).dropFirst(position).first ?? String(position + 1)
    }
}

extension Connection {
    /// Leaves out imported answers, whose assignments end as they begin.
    func presentations(of tasks: [TaskID]) throws(StoreError) -> [TaskID: [AnnotationID: Presentation]] {
        let rows = try query(tasks) {
            """
            SELECT a.id, a.task, a.annotator, g.swapped FROM annotation a JOIN assignment g ON g.id = a.assignment
            WHERE a.task IN \($0) AND (g.expires_at <> g.created_at OR a.knew_others = 0 OR g.swapped = 1)
            """
        }
        var found: [TaskID: [AnnotationID: Presentation]] = [:]
        for row in rows {
            let (id, task, annotator, isSwapped) = try row.decode(
                AnnotationID.self, TaskID.self, UserID.self, Bool.self)
            found[task, default: [:]][id] = Presentation(task: task, annotator: annotator, isSwapped: isSwapped)
        }
        return found
    }
}

extension VersionStore {
    package func addingPresentations(to votes: [VersionVote]) async throws(StoreError) -> [VersionVote] {
        let found = try await read { (db) throws(StoreError) in
            try db.presentations(of: Set(votes.map(\.task)).sorted())
        }
        return votes.map { vote in
            var vote = vote
            vote.presentation = found[vote.task]?[vote.annotation]
            return vote
        }
    }
}
