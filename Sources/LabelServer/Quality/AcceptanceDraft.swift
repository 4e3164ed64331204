import LabelServices

/// The rule for accepting predictions, before validation.
struct AcceptanceDraft: Decodable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["model": .nonEmptyString]

    let model: String
    /// The minimum confidence score, from 0 to 1.
    let threshold: Double
    /// The fraction of tasks to hold out for annotators to spot-check.
    let checkedShare: Double?
    /// The seed of the spot-check sample.
    let seed: Seed?
}
