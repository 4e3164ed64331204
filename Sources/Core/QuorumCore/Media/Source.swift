/// The progress of chunking a source.
public enum SourceState: String, Sendable, Codable, CaseIterable {
    case queued, chunking, ready, failed
}

/// The medium of a source, detected from its content.
public enum MediaKind: String, Sendable, Codable {
    case audio, text
}

/// An uploaded file, identified by the SHA-256 of its bytes.
public struct Source: Sendable, Hashable {
    public let id: SourceID
    public let project: ProjectID
    /// The original file name. It is for display only and is never used as a path.
    public let filename: String
    /// 64 lower-case hexadecimal digits.
    public let sha256: String
    public let bytes: Int64
    public let kind: MediaKind?
    public let state: SourceState
    /// A human-readable reason, if `state` is `failed`.
    public var failure: String? { failureMessage?.text }
    package let failureMessage: Message?
    public let details: SourceDetails
    /// Length in seconds of an audio source once chunked.
    public let duration: Double?
    public let createdAt: Timestamp
    /// How a recording is cut. Its segments are not listed here.
    public let cutting: Cutting
    /// What was guessed or left out when it was cut.
    public var warnings: [String] {
        get { warningMessages.map(\.text) }
        set { warningMessages = newValue.map(Message.init(verbatim:)) }
    }
    package var warningMessages: [Message] = []

    public init(
        id: SourceID, project: ProjectID, filename: String, sha256: String, bytes: Int64, kind: MediaKind?,
        state: SourceState, failure: String?, details: SourceDetails, duration: Double?, createdAt: Timestamp,
        cutting: Cutting = .pauses
    ) {
        self.id = id
        self.project = project
        self.filename = filename
        self.sha256 = sha256
        self.bytes = bytes
        self.kind = kind
        self.state = state
        failureMessage = failure.map(Message.init(stored:))
        self.details = details
        self.duration = duration
        self.createdAt = createdAt
        self.cutting = cutting
    }
}

/// The metadata that the uploader provides for a source.
public struct SourceDetails: Sendable, Hashable, Codable {
    /// The speaker, or any other group that must stay within one split. If nil, the source is its own group.
    public var group: String?
    public var language: String?
    public var licence: String?
    public var consent: String?

    public init(group: String? = nil, language: String? = nil, licence: String? = nil, consent: String? = nil) {
        self.group = group
        self.language = language
        self.licence = licence
        self.consent = consent
    }
}
