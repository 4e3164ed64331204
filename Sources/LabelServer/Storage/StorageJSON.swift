import LabelServices
import QuorumCore

struct StorageJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Storage"

    /// In bytes, or null for no limit.
    @Nullable var quota: Int64?
    let files: Int
    let bytes: Int64
    /// The number of uploads in progress, and their declared total size.
    let pendingFiles: Int
    let pendingBytes: Int64
    /// The allowed file extensions. An empty list allows all.
    let types: [String]
    /// Whether each upload must state its basis of consent, and its licence.
    let needsConsent: Bool
    let needsLicence: Bool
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
