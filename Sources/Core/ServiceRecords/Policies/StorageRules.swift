/// A project's limits and requirements for uploaded files.
package struct StorageRules: Sendable, Hashable {
    /// The maximum total size of uploads in bytes, including those in progress, or nil for no limit.
    package var quota: Int64?
    /// The allowed file extensions, in lowercase and without the dot. An empty list allows all.
    package var types: [String]
    /// Whether each upload must state its basis of consent.
    package var needsConsent: Bool
    /// Whether each upload must state its licence.
    package var needsLicence: Bool
    /// When files are erased automatically.
    package var retention: RetentionRules

    package init(
        quota: Int64? = nil, types: [String] = [], needsConsent: Bool = false, needsLicence: Bool = false,
        retention: RetentionRules = .none
    ) {
        self.quota = quota
        self.types = types
        self.needsConsent = needsConsent
        self.needsLicence = needsLicence
        self.retention = retention
    }

    /// No limits or requirements.
    package static let none = StorageRules()
}

/// How long a project keeps files that it no longer needs.
package struct RetentionRules: Sendable, Hashable, CustomStringConvertible {
    /// The event that starts a file's retention period.
    package enum Start: String, Sendable, Codable, CaseIterable {
        /// The file's last task was decided.
        case settled
        /// The first version with one of its examples was frozen.
        case frozen
    }

    /// The number of days after which uploads and recordings are erased, or nil for never. Texts and labels remain, and
    /// so does any file with an open task.
    package var mediaDays: Int?
    package var mediaAfter: Start
    /// The number of days after which files that failed chunking are removed, or nil for never.
    package var draftDays: Int?
    /// The number of days after which the files of an export are deleted, or nil for never. Its version remains.
    package var exportDays: Int?

    package init(mediaDays: Int? = nil, mediaAfter: Start = .settled, draftDays: Int? = nil) {
        self.mediaDays = mediaDays
        self.mediaAfter = mediaAfter
        self.draftDays = draftDays
    }

    package static let none = RetentionRules()

    package var description: String {
        "media \(mediaDays.map { "\($0) days after \(mediaAfter.rawValue)" } ?? "kept") "
            + "drafts \(draftDays.map { "\($0) days" } ?? "kept")" + (exportDays.map { " exports \($0) days" } ?? "")
    }
}

/// The storage that a project uses.
package struct StorageUsage: Sendable, Hashable {
    /// The number of completed uploads.
    package let files: Int
    package let bytes: Int64
    /// The number of uploads in progress. `pendingBytes` is their declared total size.
    package let pendingFiles: Int
    package let pendingBytes: Int64

    package init(files: Int, bytes: Int64, pendingFiles: Int, pendingBytes: Int64) {
        self.files = files
        self.bytes = bytes
        self.pendingFiles = pendingFiles
        self.pendingBytes = pendingBytes
    }
}
