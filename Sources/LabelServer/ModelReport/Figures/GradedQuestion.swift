import Consensus
import LabelStore
import QuorumCore

/// A question that has a corrected figure: one label, a rating or a comparison for each task.
struct GradedQuestion: Sendable {
    enum Kind: String, Codable, Sendable, CaseIterable { case label, rating, comparison }

    let settings: QuestionSettings
    let form: Form
    let kind: Kind
    let answers: [String]
    /// The index that stands for no answer, after those of `answers`. nil if every task has an answer.
    let blank: Int?
    private let indices: [String: Int]

    init?(_ settings: QuestionSettings, of form: Form) {
        guard settings.isVoted, !settings.isRetired, settings.each == nil, settings.kind != .multilabel,
            let answers = KeepCondition.choices(of: settings), !answers.isEmpty
        else { return nil }
        self.settings = settings
        self.form = form
        self.answers = answers
        kind = settings.kind == .rating ? .rating : settings.kind == .pairwise ? .comparison : .label
        let mayBeBlank =
            !settings.when.isEmpty || settings.isOptional || settings.earlierTasks != nil || settings.restoredAt != nil
        blank = mayBeBlank ? answers.count : nil
        indices = Dictionary(zip(answers, answers.indices)) { first, _ in first }
    }

    static func all(of form: Form) -> [GradedQuestion] { form.questions.compactMap { GradedQuestion($0, of: form) } }

    /// The value of each answer in a mean rating or a win rate. nil for labels, which have no order.
    var scores: [Double]? {
        switch kind {
        case .label: nil
        case .rating: answers.map { Double($0) ?? 0 }
        case .comparison: answers.map(PairwiseChoice.init).map { $0 == .a ? 1 : $0 == .tie ? 0.5 : 0 }
        }
    }

    /// For each answer, the values whose mean is its share.
    var indicators: [[Double]] { answers.indices.map { own in answers.indices.map { $0 == own ? 1 : 0 } } }

    /// Returns the index of the answer in the key of a whole label or prediction, which can be `blank`.
    func index(in key: String?) -> Int? {
        guard let key else { return nil }
        guard let value = form.values(in: key)[settings, 0] else { return blank }
        return indices[value]
    }
}
