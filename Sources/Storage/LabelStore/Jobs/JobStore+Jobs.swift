package import QuorumCore
package import ServiceRecords

extension JobStore {
    /// Queues a measurement or export of a version, or returns an identical job that is already queued or running.
    ///
    /// - Parameters:
    ///   - exportName: Defaults to the format.
    ///   - options: An export's options as JSON.
    ///   - reason: The user's reason for accepting failed checks. The audit log only records that there was one.
    package func enqueue(
        _ kind: JobKind, project: ProjectID, version: VersionID?, format: String?, exportName: String? = nil,
        options: String? = nil, accepting reason: String? = nil, by admin: UserID, at: Timestamp
    ) async throws(StoreError) -> Job {
        let name: String? = exportName ?? format
        return try await write { (db) throws(StoreError) in
            // Deleting an export locks the project, so it either sees this job or ends before the job can start.
            _ = try db.lockProjectSettings(project)
            if let row = try db.first(
                """
                SELECT \(Job.columns) FROM job j
                WHERE j.state IN ('queued', 'running') AND j.project = $1 AND j.kind = $2 AND j.version = $3
                  AND COALESCE(j.format, '') = $4 AND COALESCE(j.options, '') = $5
                """, project, kind.rawValue, version, format ?? "", options ?? "")
            {
                return try row.decode(Job.self)
            }
            let id = try db.insertJob(
                kind, project: project, version: version, format: format, exportName: name, options: options,
                by: admin, at: at)
            if reason != nil { db.audit("export.accepted", "job \(id)", by: admin, at: at) }
            return try db.job(id)
        }
    }

    /// Cancels a queued or running job. Its worker notices shortly afterwards. Cancelling a chunking job fails its
    /// source.
    ///
    /// - Parameters:
    ///   - project: The project that the job must belong to, or nil for any.
    ///   - actor: nil for the operator.
    /// - Throws: `.conflict` if the job has already ended.
    package func cancelJob(
        _ id: JobID, in project: ProjectID?, by actor: UserID?, at: Timestamp
    ) async throws(StoreError) -> Job {
        try await write { (db) throws(StoreError) in
            _ = try db.first("SELECT 1 FROM job WHERE id = $1 \(db.dialect.forUpdate)", id)
            let job = try db.job(id)
            guard project == nil || project == job.project else {
                throw StoreError(.notFound, "There is no job \(id).")
            }
            guard [.queued, .running].contains(job.state) else {
                throw StoreError(
                    .conflict, "Job \(id) has already ended (\(job.state.rawValue)); there is nothing to cancel.")
            }
            try db.endJob(id, as: .cancelled, because: "It was cancelled.", at: at)
            db.audit("job.cancelled", "job \(id)", by: actor, at: at)
            return try db.job(id)
        }
    }

    /// Returns the project's latest jobs, newest first.
    ///
    /// - Parameter state: nil for all states.
    package func all(
        in project: ProjectID, state: JobState? = nil, before: Int64 = .max, limit: Int
    ) async throws(StoreError) -> [Job] {
        try await read { (db) throws(StoreError) in
            _ = try db.project(project)
            return try db.fetchAll(
                """
                SELECT \(Job.columns) FROM job j WHERE j.project = $1 AND j.state = COALESCE($2, j.state)
                AND j.id < $3 ORDER BY j.id DESC LIMIT $4
                """, project, state?.rawValue, before, limit)
        }
    }

    /// Returns the jobs that describe the reports and exports of a project, newest first: the latest job for each,
    /// and the latest one that is done. A deleted export has none.
    package func latestVersionJobs(in project: ProjectID) async throws(StoreError) -> [Job] {
        try await readAll(
            """
            SELECT \(Job.columns) FROM job j WHERE j.id IN (
                SELECT MAX(l.id) FROM version v JOIN job l ON l.version = v.id WHERE v.project = $1 AND l.kind <> 'train'
                AND l.result_deleted_at IS NULL
                GROUP BY l.version, l.export_name, l.state = 'done')
            ORDER BY j.id DESC
            """, project)
    }

    /// Returns the queued and running jobs, oldest first.
    ///
    /// - Parameter project: nil for all projects.
    package func unfinishedJobs(in project: ProjectID? = nil) async throws(StoreError) -> [Job] {
        try await readAll(
            """
            SELECT \(Job.columns) FROM job j
            WHERE j.state IN ('queued', 'running') AND j.project = COALESCE($1, j.project)
            AND j.project IN (SELECT id FROM project WHERE deleted_at IS NULL) ORDER BY j.id
            """, project)
    }

    package func job(_ id: JobID) async throws(StoreError) -> Job {
        try await read { (db) throws(StoreError) in try db.job(id) }
    }
}

extension JobEnding {
    func insertJob(
        _ kind: JobKind, project: ProjectID, version: VersionID?, format: String? = nil, exportName: String? = nil,
        options: String? = nil, by user: UserID, at: Timestamp
    ) throws(StoreError) -> JobID {
        let id: JobID = try fetchOne(
            """
            INSERT INTO job (project, kind, version, format, export_name, options, state, created_at)
            VALUES ($1, $2, $3, $4, $5, $6, 'queued', $7) RETURNING id
            """, project, kind.rawValue, version, format, exportName, options, at)
        audit("job.queued", "job \(id)", detail: "\(kind.rawValue) \(exportName ?? "")", by: user, at: at)
        return id
    }

    func job(_ id: JobID) throws(StoreError) -> Job {
        try fetchOne(
            "SELECT \(Job.columns) FROM job j WHERE j.id = $1", id, or: StoreError(.notFound, "There is no job \(id)."))
    }
}

extension Job: RowRecord {
    /// Columns of `job j`.
    static let columns: ColumnList = """
        j.id, j.project, j.kind, j.source, j.version, j.format, j.state, j.failure, j.created_at, j.attempt, \
        j.progress, j.stage, j.export_name, j.options, j.verdict, j.gate
        """

    init(row: inout Row) throws(StoreError) {
        try self.init(
            id: row.next(), project: row.next(), kind: row.next(), source: row.next(), version: row.next(),
            format: row.next(), state: row.next(), failure: row.next(), createdAt: row.next(), attempt: row.next(),
            progress: row.next(), stage: row.next())
        exportName = try row.next()
        options = try row.next()
        verdict = try row.next()
        gate = try row.next()
    }
}
