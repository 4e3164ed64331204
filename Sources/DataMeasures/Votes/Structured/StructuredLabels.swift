internal import Consensus
package import DatasetReader
internal import QuorumCore

/// The label of each task whose votes have parts.
package struct StructuredLabels {
    struct Label {
        let text: String
        let support: Int
        /// The mean similarity of the votes to it.
        let agreement: Double
        let isTied: Bool
    }

    /// By task code.
    private(set) var labels: [Label] = []
    /// The mean similarity of each worker's votes to the labels, by worker code.
    package let skills: [Double]

    /// - Precondition: The votes have a `structure`.
    package init(_ votes: VoteTable) throws(DatasetError) {
        guard let rule = votes.rule else { preconditionFailure("The votes have no structure.") }
        let (coded, texts) = (votes.coded, votes.answers)
        var similarities = [[Double]](repeating: [], count: coded.workerCount)
        for item in 0..<coded.itemCount {
            let answers = coded.labels[coded.votes(of: item)].map { texts[Int($0)] }
            let workers = Array(coded.workers[coded.votes(of: item)])
            for (worker, answer) in zip(workers, answers).dropFirst() {
                guard let option = rule.mismatch(answer, answers[0]) else { continue }
                throw DatasetError(
                    "malformed", votes.path,
                    "in task '\(Excerpt.prefix(of: votes.task(item)))', only one of '\(votes.worker(workers[0]))' and "
                        + "'\(votes.worker(worker))' \(votes.structure == .rankings ? "ranks" : "has") '\(Excerpt.prefix(of: option))'; give every "
                        + "\(votes.structure == .rankings ? "ranking" : "answer") of a task the same options")
            }
            let (text, support, isTied) = rule.label(of: answers)
            let scores = answers.map { rule.similarity($0, label: text) }
            for (worker, score) in zip(workers, scores) { similarities[Int(worker)].append(score) }
            labels.append(Label(text: text, support: support, agreement: Self.mean(scores), isTied: isTied))
        }
        skills = similarities.map(Self.mean)
    }

    /// Sorting keeps the last digit independent of the order.
    static func mean(_ values: [Double]) -> Double { values.sorted().reduce(0, +) / Double(values.count) }
}
