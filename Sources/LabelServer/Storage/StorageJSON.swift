import LabelServices
import QuorumCore

struct StorageJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Storage"

    /// The most that the project's uploads may take, in bytes, or null for no limit.
    @Nullable var quota: Int64?
    /// The number of uploaded files.
    let files: Int
    /// Their total size.
    let bytes: Int64
    /// The number of uploads in progress.
    let pendingFiles: Int
    /// Their declared total size.
    let pendingBytes: Int64
    /// The allowed file extensions. An empty list allows all.
    let types: [String]
    /// Whether each upload must state its basis of consent.
    let needsConsent: Bool
    /// Whether each upload must state its licence.
    let needsLicence: Bool
    /// How long files are kept.
    let retention: RetentionJSON

    init(_ rules: StorageRules, _ usage: StorageUsage) {
        quota = rules.quota
        files = usage.files
        bytes = usage.bytes
        pendingFiles = usage.pendingFiles
        pendingBytes = usage.pendingBytes
        types = rules.types
        needsConsent = rules.needsConsent
        needsLicence = rules.needsLicence
        retention = RetentionJSON(rules.retention)
    }
}

struct RetentionJSON: Codable, Sendable {
    /// How many days uploads and recordings are kept, or null for no limit.
    @Nullable var mediaDays: Int?
    /// The event from which `mediaDays` is counted.
    let mediaAfter: RetentionRules.Start
    /// How many days files that failed to process are kept, or null for no limit.
    @Nullable var draftDays: Int?

    init(_ rules: RetentionRules) {
        mediaDays = rules.mediaDays
        mediaAfter = rules.mediaAfter
        draftDays = rules.draftDays
    }
}

extension StorageRules {
    /// Covers both the quota and the rules, so an update to either must be based on the current state of both.
    var etag: EntityTag {
        let days = [retention.mediaDays, retention.draftDays].map { $0.map(String.init) ?? "-" }
        let state = [
            quota.map(String.init) ?? "-", types.joined(separator: "."), "\(needsConsent)", "\(needsLicence)",
            retention.mediaAfter.rawValue,
        ]
        return EntityTag(digesting: Array((state + days).joined(separator: " ").utf8))
    }
}
