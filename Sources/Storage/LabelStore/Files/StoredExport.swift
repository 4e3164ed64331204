internal import MediaStorage
package import QuorumCore
package import ServiceRecords

/// The files of an export in the media store. Unlike its `FinishedExport`, they can be deleted.
package struct StoredExport: Sendable, Hashable {
    /// The name of its version.
    package let version: String
    /// The format, followed by a hash of the options if there are any.
    package let name: String
    package let format: String
    /// nil until its files have been measured, like `bytes`.
    package let files: Int?
    package let bytes: Int64?
    /// When it was last asked for and found complete.
    package let createdAt: Timestamp
}

extension StoredExport {
    /// SQL for the name of the export of `job j`.
    private static let name = "COALESCE(j.export_name, j.format)"
    /// SQL for `DIGEST/NAME` of `job j` and `version v`.
    static let path = "v.digest || '/' || \(name)"
    /// SQL for the prefix of its files.
    static let folder = "'\(MediaKey.exports)' || \(path) || '/'"
    /// SQL condition: `job j` has stored an export that nobody has deleted. An erasure may have.
    static let isStored = "j.kind = 'export' AND j.state = 'done' AND j.result_deleted_at IS NULL"

    /// SQL condition: this user gave a reason for the export of `job j` to ignore its failed checks.
    static func wasAccepted(by user: String) -> String {
        """
        j.kind = 'export' AND 'job ' || j.id IN (
            SELECT subject FROM audit_event WHERE action = 'export.accepted' AND actor = \(user))
        """
    }

    /// Selects the jobs of version `$1` that export under the name `$2`.
    fileprivate static let jobs =
        "SELECT \(Job.columns) FROM job j WHERE j.version = $1 AND j.kind = 'export' AND \(name) = $2"

    /// Selects the `id` and `finished_at` of the latest job of each stored export of project `$1`.
    fileprivate static let latestJobs = """
        SELECT MAX(j.id) AS id, MAX(j.finished_at) AS finished_at FROM version v JOIN job j ON j.version = v.id
        WHERE v.project = $1 AND \(isStored) GROUP BY v.id, \(name)
        """

    fileprivate static let measured = """
        SELECT v.name, \(name), j.format, z.files, z.bytes, COALESCE(latest.finished_at, j.created_at)
        FROM (\(latestJobs)) latest JOIN job j ON j.id = latest.id JOIN version v ON v.id = j.version
        LEFT JOIN stored_size z ON z.name = \(folder) AND z.project = $1
        WHERE COALESCE(z.files, 1) > 0 ORDER BY j.id DESC
        """
}

extension FileStore {
    /// The project's exports, newest first. One whose files have turned out to be gone is left out.
    package func exports(in project: ProjectID) async throws(StoreError) -> [StoredExport] {
        try await read { (db) throws(StoreError) in
            try db.all(StoredExport.measured, project).decodeAll { (row) throws(StoreError) in
                try StoredExport(
                    version: row.next(), name: row.next(), format: row.next(), files: row.next(), bytes: row.next(),
                    createdAt: row.next())
            }
        }
    }

    /// Schedules the deletion of an export's files. Its version and its record for lineage stay.
    ///
    /// - Throws: `.notFound` if there is no such export, or `.conflict` while a job is writing it.
    package func deleteExport(
        named name: String, of version: DatasetVersion, by manager: UserID, at: Timestamp
    ) async throws(StoreError) {
        try await revoke { (db) throws(StoreError) in
            try db.lockProject(version.project)
            guard try !db.isExporting(name, of: version.id) else {
                throw StoreError(.conflict, "A job is writing this export; wait for it, or cancel it.")
            }
            let job: Job = try db.fetchOne(
                "\(StoredExport.jobs) AND \(StoredExport.isStored)", version.id, name,
                or: StoreError(.notFound, "This export is not stored."))
            try db.recordRevocations(db.removeExport(madeBy: job, as: .deleted, by: manager, at: at), at: at)
        }
    }

    /// Schedules the deletion of the exports that have outlived their projects' retention rules.
    package func deleteExpiredExports(at: Timestamp) async throws(StoreError) {
        let projects: [ProjectID] = try await readAll("SELECT project FROM storage_rule WHERE export_days IS NOT NULL")
        for project in projects {
            let isDue = try await read { (db) throws(StoreError) in try !db.expiredExports(of: project, at: at).isEmpty
            }
            guard isDue else { continue }
            try await revoke { (db) throws(StoreError) in
                try db.lockProject(project)
                var revocations: [Revocation] = []
                for job in try db.expiredExports(of: project, at: at) {
                    revocations += try db.removeExport(madeBy: job, as: .expired, by: nil, at: at)
                }
                try db.recordRevocations(revocations, at: at)
            }
        }
    }
}

extension FileStore.Transaction {
    /// The latest job of each export that is due. One that is being written again is not due.
    fileprivate func expiredExports(of project: ProjectID, at: Timestamp) throws(StoreError) -> [Job] {
        guard let days = try storageRules(of: project).retention.exportDays else { return [] }
        let jobs: [Job] = try fetchAll(
            """
            SELECT \(Job.columns) FROM (\(StoredExport.latestJobs)) latest JOIN job j ON j.id = latest.id
            WHERE latest.finished_at <= $2 ORDER BY j.id
            """, project, at.earlier(byDays: days))
        var due: [Job] = []
        for job in jobs where try !isExporting(job.exportName ?? job.format, of: job.version) { due.append(job) }
        return due
    }

    fileprivate func isExporting(_ name: String?, of version: VersionID?) throws(StoreError) -> Bool {
        try exists("\(StoredExport.jobs) AND j.state IN ('queued', 'running')", version, name)
    }
}

extension RuleApplying {
    /// Schedules the deletion of the export that a job has made, or would have made.
    ///
    /// - Returns: A revocation for each job whose result it was.
    func removeExport(madeBy job: Job, as reason: DeclaredFile.Removal, by actor: UserID?, at: Timestamp)
        throws(StoreError) -> [Revocation]
    {
        let jobs: [Job] = try fetchAll(
            "\(StoredExport.jobs) AND \(StoredExport.isStored) ORDER BY j.id", job.version, job.exportName ?? job.format
        )
        for job in jobs { try run("UPDATE job SET result_deleted_at = $2 WHERE id = $1", job.id, at) }
        let path: String = try fetchOne(
            "SELECT \(StoredExport.path) FROM job j JOIN version v ON v.id = j.version WHERE j.id = $1", job.id)
        try scheduleDeletion(of: .export(path))
        return noteDeletion(of: .exports, storedBy: jobs, as: reason, by: actor, at: at)
    }
}
