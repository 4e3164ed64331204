internal import QuorumCore
internal import ServiceRecords

/// A kind of stored file, and every rule that applies to it.
///
/// Verification, backups, the sweep for orphans, the storage figures, the quota, an erasure's preview,
/// `quorum inventory` and the manual's list of folders are all derived from `DeclaredFile.all`.
struct DeclaredFile: Sendable {
    enum Place: Sendable {
        /// The media store, which is the data folder or a bucket.
        case storage
        case dataFolder
        /// Rows of the table that `pattern` names, for results that are kept in the database.
        case table
    }

    enum BackupRule: String, Sendable {
        case copied
        /// A job makes the file again.
        case regenerated
        /// The operator keeps a copy apart from the backups.
        case separate
        /// The file means nothing after a restore.
        case omitted = "none"
    }

    /// What erasure does to the file, for the kinds of subject that affect it.
    struct Fate: Sendable {
        static let remains = Fate(subjects: [], text: "")

        let subjects: [String]
        let text: String

        /// For erasing a speaker, a source or a project.
        static func withData(_ text: String) -> Fate { Fate(subjects: ["speaker", "source", "project"], text: text) }
        /// For erasing those or a user.
        static func withAnything(_ text: String) -> Fate {
            Fate(subjects: withData("").subjects + ["user"], text: text)
        }
    }

    /// How the database accounts for the files of this kind in the media store.
    struct Ledger: Sendable {
        /// Whether a key, split at its slashes, has the form that Quorum writes.
        let hasForm: @Sendable ([Substring]) -> Bool
        /// The keys, and the folders with a final slash, that are in use. Other files of this form are orphans.
        let inUse: @Sendable (any Connection) throws(StoreError) -> [String]
        /// The files that must exist, with their hashes. It is nil for files that are regenerated.
        var recorded: (@Sendable (any Connection) throws(StoreError) -> [RecordedFile])?
    }

    /// What a deletion leaves behind, so that a restore repeats it and the audit log shows it.
    struct Deletion: Sendable {
        let revocation: Revocation.Kind
        let event: String
    }

    /// Why a file was deleted.
    enum Removal: String, Sendable {
        /// By a manager.
        case deleted
        case erased
        case expired
    }

    /// The count that an erasure's preview shows for this kind.
    struct Preview: Sendable {
        let name: String
        let count: @Sendable (ErasureStore.Transaction, ErasureSubject, ProjectID) throws(StoreError) -> Int
    }

    /// A shell pattern for the paths in the data folder, or for the keys in the media store.
    let pattern: String
    /// A sentence for the manual.
    let description: String
    let place: Place
    let content: StoredContent
    let fate: Fate
    let backup: BackupRule
    let ledger: Ledger?
    let share: StorageShare?
    let deletion: Deletion?
    let preview: Preview?

    init(
        _ pattern: String, _ description: String, in place: Place, holds content: StoredContent = .nothingPersonal,
        erasure fate: Fate = .remains, backup: BackupRule, ledger: Ledger? = nil, share: StorageShare? = nil,
        deletion: Deletion? = nil, preview: Preview? = nil
    ) {
        self.pattern = pattern
        self.description = description
        self.place = place
        self.content = content
        self.fate = fate
        self.backup = backup
        self.ledger = ledger
        self.share = share
        self.deletion = deletion
        self.preview = preview
    }

    /// The top-level folder, with its slash.
    var prefix: String { pattern.prefix { $0 != "/" } + "/" }
}

extension RuleApplying {
    /// Adds the deletion of what a job has stored to the audit log.
    ///
    /// - Returns: The revocations that repeat the deletion on a restored database.
    @discardableResult
    func noteDeletion(
        of kind: DeclaredFile, storedBy jobs: [Job], as reason: DeclaredFile.Removal, by actor: UserID?, at: Timestamp
    ) -> [Revocation] {
        guard let deletion = kind.deletion, let latest = jobs.last else { return [] }
        let export = latest.version.flatMap { version in latest.exportName.map { " \($0) of version \(version)" } }
        audit(deletion.event, "job \(latest.id)", detail: reason.rawValue + (export ?? ""), by: actor, at: at)
        return jobs.map { Revocation(deletion.revocation, $0.id, createdAt: $0.createdAt) }
    }
}
