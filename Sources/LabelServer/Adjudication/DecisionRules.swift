import LabelServices
import LabelStore
import QuorumCore

/// Validates the fields that experts' decisions, corrections and group actions share.
enum DecisionRules {
    private static let maxNoteLength = 2_000
    private static let maxErrorKinds = 20

    static func correction(_ text: AnswerText, errors kinds: [String]?, note remark: String?) throws -> Correction {
        try Correction(label: label(text.text), errors: errors(kinds), note: note(remark))
    }

    static func errors(_ errors: [String]?) throws -> [String] {
        let errors = errors ?? []
        guard errors.count <= maxErrorKinds else {
            throw DomainError.invalid("errors", "There are \(errors.count) error kinds; list at most \(maxErrorKinds).")
        }
        return errors
    }

    static func note(_ note: String?) throws -> String {
        try FieldRules.text(note ?? "", field: "note", maxLength: maxNoteLength)
    }

    static func label(_ text: String) throws -> String {
        let label = try FieldRules.text(text, field: "label", maxLength: APIDecoder.maxBodyBytes)
        guard !FieldRules.trimmed(label).isEmpty else {
            throw DomainError.invalid("label", "The label is empty; write one, or choose an answer.")
        }
        return label
    }
}
