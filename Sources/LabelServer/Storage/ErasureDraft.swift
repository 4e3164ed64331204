import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// A request to erase data, before validation.
struct ErasureDraft: Decodable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["speaker": .nonEmptyString]
    private static let maxNameLength = 200

    /// The file to erase. Give either this or `speaker`.
    let source: SourceID?
    /// The speaker group whose data to erase.
    let speaker: String?
    /// Unless this is true, the request only previews what would be erased.
    let confirm: Bool?

    func subject() throws -> ErasureSubject {
        switch (source, speaker) {
        case (let source?, nil): .source(source)
        case (nil, let name?): .speaker(try FieldRules.name(name, field: "speaker", maxLength: Self.maxNameLength))
        default: throw DomainError.invalid("source", "Specify either a source ID or a speaker, but not both.")
        }
    }
}
