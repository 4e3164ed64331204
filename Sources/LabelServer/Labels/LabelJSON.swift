import LabelStore

struct LabelListJSON: Codable, Sendable {
    struct Label: Codable, Sendable {
        let name: String
        let retired: Bool
        /// Earlier names, which answers and imports may still use.
        let formerNames: [String]
        let answers: Int
        /// Settled tasks.
        let tasks: Int
    }

    let labels: [Label]
    /// Whether the counts come from a sample of a large project.
    let estimated: Bool
    /// Whether a rename or a merge is still being applied to the stored answers.
    let applying: Bool

    init(_ usage: LabelUsage) {
        let formerNames = Dictionary(grouping: usage.labels.successors, by: \.value)
        labels = usage.labels.all.map { name in
            Label(
                name: name, retired: usage.labels.retired[name] != nil,
                formerNames: formerNames[name, default: []].map(\.key).sorted(),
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

    let state: State
    let answers: Int
    /// The labels of settled tasks.
    let labels: Int
    let predictions: Int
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
