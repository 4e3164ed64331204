import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// An uploaded file or an imported table.
struct SourceJSON: Codable, Sendable, ConstrainedSchema, NamedSchema {
    static let schemaName = "Source"
    static let constraints: [String: JSONSchema] = ["kind": .enumeration(["audio", "text"])]

    let id: SourceID
    /// The name that it was uploaded under.
    let filename: String
    /// The SHA-256 of its content.
    let sha256: String
    /// Its size.
    let bytes: Int64
    /// What it holds, once that is known.
    @Nullable var kind: String?
    /// How far it has been processed.
    let state: SourceState
    /// Why it could not be processed.
    @Nullable var failure: Message?
    /// What was guessed or left out when it was cut, such as scanned pages or damaged captions.
    let warnings: [Message]
    /// The length of a recording, in seconds.
    @Nullable var duration: Double?
    /// The speaker, or any other group that must stay within one split.
    @Nullable var group: String?
    /// Its language, as the uploader stated it.
    @Nullable var language: String?
    /// Its licence, as the uploader stated it.
    @Nullable var licence: String?
    /// The basis of consent, as the uploader stated it.
    @Nullable var consent: String?
    /// Where it is cut into tasks: at pauses (a text at sentences), nowhere, at given segments, or at line ends.
    let cut: Cutting.Kind
    /// Whether the channels of a recording are mixed, or cut one by one.
    let channels: UploadMetadata.Channels
    /// The audio track that was chosen, counted from 0. Omitted if the file's default track is cut.
    let stream: Int?
    /// Set for a transcript, a text or an archive that is imported instead of cut.
    @Nullable var companion: CompanionJSON?
    let createdAt: DateTime

    init(_ source: Source, _ companion: Companion?) {
        id = source.id
        filename = source.filename
        sha256 = source.sha256
        bytes = source.bytes
        kind = source.kind?.rawValue
        state = source.state
        failure = source.failureMessage
        warnings = companion == nil ? source.warningMessages : []
        self.companion = companion.map { CompanionJSON($0, of: source) }
        duration = source.duration
        group = source.details.group
        language = source.details.language
        licence = source.details.licence
        consent = source.details.consent
        cut = source.cutting.kind
        channels = UploadMetadata.Channels(source.cutting)
        stream = source.cutting.stream
        createdAt = source.createdAt.dateTime
    }
}
