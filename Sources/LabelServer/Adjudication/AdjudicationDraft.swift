import LabelServices
import QuorumCore

/// An expert's decision on a task, before validation.
struct AdjudicationDraft: Decodable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = [
        "action": .cases(of: Adjudication.Action.self),
        "annotation": .integer(),
        "votes": .range(1...Int.max),
    ]

    let action: String
    /// The existing answer to accept as the label.
    let annotation: AnnotationID?
    /// A label that the expert wrote instead.
    let label: AnswerText?
    /// How many more answers to request. The default is the fewest that could settle the task.
    let votes: Int?
    /// The project's error categories that apply to the task.
    let errors: [String]?
    let note: String?
}
