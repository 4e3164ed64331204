import LabelServices
import QuorumCore
import ServiceRecords

/// The rule for accepting predictions, before validation.
struct AcceptanceDraft: Decodable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["model": .nonEmptyString]

    let model: String
    /// The minimum confidence score, from 0 to 1. Only 0 takes the predictions that have no score.
    let threshold: Double
    /// The fraction of tasks to hold out for annotators to spot-check.
    let checkedShare: Double?
    /// The seed of the spot-check sample.
    let seed: Seed?

    static let maxNameLength = 200
    private static let defaultCheckedShare = 0.1

    func validated() throws -> AcceptanceRule {
        AcceptanceRule(
            model: try FieldRules.name(model, field: "model", maxLength: Self.maxNameLength),
            threshold: try Self.validatedFraction(threshold, field: "threshold"),
            checkedShare: try Self.validatedFraction(checkedShare ?? Self.defaultCheckedShare, field: "checked_share"),
            seed: seed?.value ?? UInt64.random(in: 0...UInt64(UInt32.max)))
    }

    private static func validatedFraction(_ value: Double, field: String) throws -> Double {
        guard (0...1).contains(value) else {
            throw DomainError.invalid(field, "The \(field) is \(value); give a number from 0 to 1.")
        }
        return value
    }
}
