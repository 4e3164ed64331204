package import QuorumCore

/// The progress of chunking a source.
package enum SourceState: String, Sendable, Codable, CaseIterable {
    case queued, chunking, ready, failed
}

/// An uploaded file, identified by the SHA-256 of its bytes.
package struct Source: Sendable, Hashable {
    package let id: SourceID
    package let project: ProjectID
    /// The original file name. It is for display only and is never used as a path.
    package let filename: String
    /// 64 lower-case hexadecimal digits.
    package let sha256: String
    package let bytes: Int64
    package let kind: MediaKind?
    package let state: SourceState
    /// A human-readable reason, if `state` is `failed`.
    package var failure: String? { failureMessage?.text }
    package let failureMessage: Message?
    package let details: SourceDetails
    /// Length in seconds of an audio source once chunked.
    package let duration: Double?
    package let createdAt: Timestamp
    /// How a recording is cut. Its segments are not listed here.
    package let cutting: Cutting
    /// What was guessed or left out when it was cut.
    package var warnings: [String] {
        get { warningMessages.map(\.text) }
        set { warningMessages = newValue.map(Message.init(verbatim:)) }
    }
    package var warningMessages: [Message] = []

    package init(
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
package struct SourceDetails: Sendable, Hashable, Codable {
    /// The speaker, or any other group that must stay within one split. If nil, the source is its own group.
    package var group: String?
    package var language: String?
    package var licence: String?
    package var consent: String?

    package init(group: String? = nil, language: String? = nil, licence: String? = nil, consent: String? = nil) {
        self.group = group
        self.language = language
        self.licence = licence
        self.consent = consent
    }
}
