import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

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

    func validated() throws -> AdjudicationInput {
        try AdjudicationInput(verdict(), errors: DecisionRules.errors(errors), note: DecisionRules.note(note))
    }

    private func verdict() throws -> AdjudicationInput.Verdict {
        switch try FieldRules.choice(action, field: "action", of: Adjudication.Action.self) {
        case .decide:
            switch (annotation, label) {
            case (let annotation?, nil): return .choose(annotation)
            case (nil, let written?): return .write(try DecisionRules.label(written.text))
            default:
                throw DomainError.invalid(
                    "label", "Give either \"annotation\", the ID of the correct answer, or a \"label\" of your own.")
            }
        case .moreVotes:
            if let votes, votes < 1 {
                throw DomainError.invalid("votes", "The field \"votes\" is \(votes); ask for at least 1 more.")
            }
            return .moreVotes(votes)
        case .discard: return .discard
        }
    }
}
