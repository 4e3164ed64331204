internal import Consensus
internal import LabelStore
internal import QuorumCore

/// How much the answers to a question resemble its labels, where counting equal answers would say nothing.
struct MeanSimilarity {
    private let settings: QuestionSettings
    private var sum = 0.0
    private var count = 0

    init(_ settings: QuestionSettings) { self.settings = settings }

    mutating func add(_ example: Example, of task: FormTask) {
        let labels: [String?] = example.part == nil ? task.answer[settings] : [example.label.label]
        let votesByElement = example.part.map { [$0.votes] } ?? task.votes(on: settings)
        for case (let label?, let votes) in zip(labels, votesByElement) where votes.count > 1 {
            for vote in votes { sum += settings.question.similarity(vote.key, label: label) }
            count += votes.count
        }
    }

    var value: MeasuredValue? {
        guard count > 0 else { return nil }
        return MeasuredValue(
            name: "labels.agreement.similarity.\(settings.name)",
            title: "\(settings.name): Mean similarity of an answer to the label", value: sum / Double(count),
            kind: .coefficient, interval: nil, method: "\(count) answers to tasks with two or more")
    }
}
