import LabelServices
import QuorumCore

/// An uploaded file or an imported table.
struct SourceJSON: Codable, Sendable, ConstrainedSchema, NamedSchema {
    static let schemaName = "Source"
    static let constraints: [String: JSONSchema] = ["kind": .enumeration(["audio", "text"])]

    let id: SourceID
    let filename: String
    let sha256: String
    let bytes: Int64
    @Nullable var kind: String?
    let state: SourceState
    @Nullable var failure: String?
    @Nullable var duration: Double?
    /// The speaker, or any other group that must stay within one split.
    @Nullable var group: String?
    @Nullable var language: String?
    @Nullable var licence: String?
    @Nullable var consent: String?
    let createdAt: DateTime

    init(_ source: Source) {
        id = source.id
        filename = source.filename
        sha256 = source.sha256
        bytes = source.bytes
        kind = source.kind?.rawValue
        state = source.state
        failure = source.failure
        duration = source.duration
        group = source.details.group
        language = source.details.language
        licence = source.details.licence
        consent = source.details.consent
        createdAt = source.createdAt.dateTime
    }
}
