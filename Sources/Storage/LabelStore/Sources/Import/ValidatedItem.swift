internal import QuorumCore

/// A validated row of an import, with its answers in canonical form. Each `key` is the normalised answer, by which
/// answers are compared.
struct ValidatedItem {
    struct Answer {
        let annotator: String
        let answer: String
        let key: String
        let at: Timestamp?
    }

    let row: Int
    let reference: ItemReference
    let content: ImportedContent?
    /// nil until the task exists.
    var task: TaskID?
    let isNew: Bool
    let predictions: [(prediction: NewPrediction, key: String)]
    let annotations: [Answer]
    let gold: (answer: String, key: String)?

    /// Whether the row repeats an item, but with other `ChatTools`, which are not stored.
    var hasOtherTools = false

    /// Whether the row has no predictions, answers or gold.
    var hasNoLabels: Bool { predictions.isEmpty && annotations.isEmpty && gold == nil }
}
