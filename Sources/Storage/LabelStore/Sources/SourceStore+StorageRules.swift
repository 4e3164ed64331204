package import QuorumCore
package import ServiceRecords

extension SourceStore {
    package func storageRules(of project: ProjectID) async throws(StoreError) -> StorageRules {
        try await read { (db) throws(StoreError) in
            _ = try db.project(project)
            return try db.storageRules(of: project)
        }
    }

    /// Returns what counts against a project's quota. Imported tables do not count because their files are not stored.
    package func storageUsage(of project: ProjectID) async throws(StoreError) -> StorageUsage {
        try await read { (db) throws(StoreError) in try db.storageUsage(of: project) }
    }

    /// Changes a project's storage rules for future uploads and versions. Existing files are kept, even above the
    /// quota.
    ///
    /// - Throws: `.stale` if the current rules differ from `before`.
    package func changeStorageRules(
        from before: StorageRules, to after: StorageRules, of project: ProjectID, by user: UserID, at: Timestamp
    ) async throws(StoreError) {
        try await write { (db) throws(StoreError) in
            _ = try db.project(project)
            try db.run("INSERT INTO storage_rule (project) VALUES ($1) ON CONFLICT (project) DO NOTHING", project)
            guard try db.storageRules(of: project, locking: true) == before else {
                throw StoreError(.stale, "Someone else changed the rules in the meantime; reload and try again.")
            }
            guard after != before else { return }
            try db.run(
                """
                UPDATE storage_rule SET types = $2, needs_consent = $3, needs_licence = $4, media_days = $5,
                                        media_after = $6, draft_days = $7, quota = $8, export_days = $9
                WHERE project = $1
                """,
                project, after.types.joined(separator: " "), after.needsConsent, after.needsLicence,
                after.retention.mediaDays, after.retention.mediaAfter.rawValue, after.retention.draftDays, after.quota,
                after.retention.exportDays)
            try db.auditStorageRules(from: before, to: after, of: project, by: user, at: at)
        }
    }

    /// Checks a file against the project's storage rules before it is uploaded.
    ///
    /// - Parameter bytes: The file size, or nil if unknown.
    /// - Throws: `.invalid` for a disallowed type or missing details, or `.quotaFull`.
    package func validateUpload(
        filename: String, details: SourceDetails, bytes: Int64?, to project: ProjectID
    ) async throws(StoreError) {
        try await read { (db) throws(StoreError) in
            _ = try db.project(project)
            let rules = try db.storageRules(of: project)
            try rules.check(filename: filename, details: details)
            try db.checkQuota(for: bytes ?? 0, in: project, rules)
        }
    }
}

extension ProjectReading {
    func storageRules(of project: ProjectID, locking: Bool = false) throws(StoreError) -> StorageRules {
        let lock = locking ? dialect.forUpdate : ""
        let row = try first("SELECT \(StorageRules.columns) FROM storage_rule WHERE project = $1 \(lock)", project)
        return try row?.decode(StorageRules.self) ?? StorageRules.none
    }

    /// Checks the storage rules and locks them, so that concurrent uploads cannot exceed the quota together.
    func reserve(_ bytes: Int64, in project: ProjectID, filename: String, details: SourceDetails) throws(StoreError) {
        let rules = try storageRules(of: project, locking: true)
        try rules.check(filename: filename, details: details)
        try checkQuota(for: bytes, in: project, rules)
    }

    func checkQuota(for bytes: Int64, in project: ProjectID, _ rules: StorageRules) throws(StoreError) {
        guard let quota = rules.quota else { return }
        let usage = try storageUsage(of: project)
        guard bytes <= quota - usage.bytes - usage.pendingBytes else {
            throw StoreError(
                .quotaFull,
                "The project uses \(usage.bytes) of its \(quota) bytes, plus \(usage.pendingBytes) being uploaded, so "
                    + "there is no room for \(bytes) more; ask an admin to raise its quota, or erase files.")
        }
    }
}

extension SourceStore.Transaction {
    fileprivate func auditStorageRules(
        from before: StorageRules, to after: StorageRules, of project: ProjectID, by user: UserID, at: Timestamp
    ) throws(StoreError) {
        if after.quota != before.quota {
            let quota = after.quota.map { "\($0)" } ?? "none"
            audit("storage.quota", "project \(project)", detail: quota, by: user, at: at)
        }
        var withNewQuota = before
        withNewQuota.quota = after.quota
        guard after != withNewQuota else { return }
        let types = after.types.isEmpty ? "any" : after.types.joined(separator: " ")
        audit(
            "storage.rules", "project \(project)",
            detail: "types \(types) consent \(after.needsConsent) licence \(after.needsLicence) \(after.retention)",
            by: user, at: at)
    }
}

extension StorageRules {
    /// - Throws: `.invalid` with the field that is wrong or missing.
    func check(filename: String, details: SourceDetails) throws(StoreError) {
        let fileExtension = filename.split(separator: ".", omittingEmptySubsequences: false).dropFirst().last ?? ""
        guard types.isEmpty || types.contains(fileExtension.lowercased()) else {
            throw StoreError(
                .invalid, "The project only accepts these file extensions: \(types.joined(separator: ", ")).",
                field: "filename")
        }
        try check(details)
    }

    /// - Throws: `.invalid` with the field that is missing.
    func check(_ details: SourceDetails) throws(StoreError) {
        guard !needsConsent || details.consent != nil else {
            throw StoreError(
                .invalid, "The project requires consent for every file; state the consent for this one.",
                field: "consent")
        }
        guard !needsLicence || details.licence != nil else {
            throw StoreError(
                .invalid, "The project requires a licence for every file; state the licence of this one.",
                field: "licence")
        }
    }
}

extension StorageRules: RowRecord {
    /// Columns of `storage_rule`.
    static let columns: ColumnList =
        "quota, types, needs_consent, needs_licence, media_days, media_after, draft_days, export_days"

    init(row: inout Row) throws(StoreError) {
        try self.init(
            quota: row.next(), types: row.next(String.self).split(separator: " ").map(String.init),
            needsConsent: row.next(), needsLicence: row.next(),
            retention: RetentionRules(mediaDays: row.next(), mediaAfter: row.next(), draftDays: row.next()))
        retention.exportDays = try row.next()
    }
}
