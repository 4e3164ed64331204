import LabelStore
import QuorumCore

struct LabelListJSON: Codable, Sendable {
    struct Label: Codable, Sendable {
        /// The label.
        let name: String
        /// The question that it belongs to. Only in a form.
        let question: String?
        /// Whether new answers can no longer use it.
        let retired: Bool
        /// Earlier names, which answers and imports may still use.
        let formerNames: [String]
        /// The number of answers that use it.
        let answers: Int
        /// The number of settled tasks that have it.
        let tasks: Int
    }

    /// The project's labels, with how often each is used.
    let labels: [Label]
    /// Whether the counts come from a sample of a large project.
    let estimated: Bool
    /// Whether a rename or a merge is still being applied to the stored answers.
    let applying: Bool

    init(_ usage: LabelUsage, of form: Form) {
        let formerNames = Dictionary(grouping: usage.labels.successors, by: \.value)
        labels = usage.labels.all.map { name in
            let question = form.named.questions.first { $0.unqualified(name) != nil }
            func plain(_ label: String) -> String { question?.unqualified(label) ?? label }
            return Label(
                name: plain(name), question: question?.name, retired: usage.labels.retired[name] != nil,
                formerNames: formerNames[name, default: []].map { plain($0.key) }.sorted(),
                answers: usage.answers[name] ?? 0, tasks: usage.tasks[name] ?? 0)
        }
        estimated = usage.isEstimate
        applying = usage.isRelabeling
    }
}

/// What a change to the labels touched, or would touch.
struct LabelChangeJSON: Codable, Sendable {
    enum State: String, Codable, CaseIterable, Sendable {
        /// Nothing was changed.
        case preview
        /// The labels have changed, and the server is still rewriting the stored answers.
        case applying
        case done
    }

    /// Whether the change was only previewed, is being applied to the stored answers, or is done.
    let state: State
    /// The number of affected answers.
    let answers: Int
    /// The number of affected labels of settled tasks.
    let labels: Int
    /// The number of affected predictions.
    let predictions: Int
    /// The number of affected gold answers.
    let gold: Int
    /// The open or contested tasks that a merge settles.
    let settling: Int
    /// The settled tasks whose votes give another label after a merge.
    let overturned: Int
    /// Whether the counts come from a sample of a large project.
    let estimated: Bool

    init(_ preview: LabelChangePreview, state: State) {
        self.state = state
        answers = preview.answers
        labels = preview.labels
        predictions = preview.predictions
        gold = preview.gold
        settling = preview.settling
        overturned = preview.overturned
        estimated = preview.isEstimate
    }
}
