import LabelServices
import LabelStore
import LabelWorker
import QuorumCore
import ServiceRecords

struct StorageJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Storage"

    /// The most that the project's uploads may take, in bytes, or null for no limit.
    @Nullable var quota: Int64?
    /// The number of uploaded files, including those that wait for captions or are kept with them.
    let files: Int
    /// Their total size.
    let bytes: Int64
    /// The number of uploads in progress.
    let pendingFiles: Int
    /// Their declared total size.
    let pendingBytes: Int64
    /// Everything that the project stores, by kind.
    let kinds: [StoredAmountJSON]
    /// Whether some of it has not been measured yet, so that `kinds` is too low or out of date.
    let measuring: Bool
    /// The allowed file extensions. An empty list allows all.
    let types: [String]
    /// Whether each upload must state its basis of consent.
    let needsConsent: Bool
    /// Whether each upload must state its licence.
    let needsLicence: Bool
    /// How long files are kept.
    let retention: RetentionJSON

    init(_ rules: StorageRules, _ usage: StorageUsage, _ reading: StorageMeter.Reading) {
        quota = rules.quota
        files = usage.files
        bytes = usage.bytes
        pendingFiles = usage.pendingFiles
        pendingBytes = usage.pendingBytes
        kinds = reading.amounts.map(StoredAmountJSON.init)
        measuring = reading.isMeasuring
        types = rules.types
        needsConsent = rules.needsConsent
        needsLicence = rules.needsLicence
        retention = RetentionJSON(rules.retention)
    }
}

/// How much of one kind a project stores.
struct StoredAmountJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "StoredAmount"

    /// What is stored, such as `uploads` or `exports`.
    let kind: String
    /// The number of files. For what the database holds, it is the number of tasks, answers or versions.
    let files: Int
    /// Their total size.
    let bytes: Int64
    /// Whether they count against the quota.
    let inQuota: Bool
    /// Whether the size is an estimate of their share of the database.
    let estimated: Bool

    init(_ amount: StoredAmount) {
        kind = amount.kind
        files = amount.files
        bytes = amount.bytes
        inQuota = amount.isInQuota
        estimated = amount.isEstimated
    }
}

struct RetentionJSON: Codable, Sendable {
    /// How many days uploads and recordings are kept, or null for no limit.
    @Nullable var mediaDays: Int?
    /// The event from which `mediaDays` is counted.
    let mediaAfter: RetentionRules.Start
    /// How many days files that failed to process are kept, or null for no limit.
    @Nullable var draftDays: Int?
    /// How many days the files of exports are kept, or null for no limit.
    @Nullable var exportDays: Int?

    init(_ rules: RetentionRules) {
        mediaDays = rules.mediaDays
        mediaAfter = rules.mediaAfter
        draftDays = rules.draftDays
        exportDays = rules.exportDays
    }
}

extension StorageRules {
    /// Covers both the quota and the rules, so an update to either must be based on the current state of both.
    var etag: EntityTag {
        let days = [retention.mediaDays, retention.draftDays, retention.exportDays].map { $0.map(String.init) ?? "-" }
        let state = [
            quota.map(String.init) ?? "-", types.joined(separator: "."), "\(needsConsent)", "\(needsLicence)",
            retention.mediaAfter.rawValue,
        ]
        return EntityTag(digesting: Array((state + days).joined(separator: " ").utf8))
    }
}
