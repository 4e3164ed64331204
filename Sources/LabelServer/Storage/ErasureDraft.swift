import LabelServices
import QuorumCore

/// A request to erase data, before validation.
struct ErasureDraft: Decodable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["speaker": .nonEmptyString]

    let source: SourceID?
    let speaker: String?
    /// Unless this is true, the request only previews what would be erased.
    let confirm: Bool?
}
