package import QuorumCore

/// Caption jobs and their cues.
package struct CaptionStore: Store {
    struct Transaction: JobEnding, ProjectReading { let open: OpenTransaction }

    private static let maxFilesPerProject = 500
    private static let lifetime: Duration = .seconds(30 * 86_400)

    let database: StoreDatabase

    /// - Throws: `.conflict` if the project is archived, or has too many files.
    package func enqueue(
        filename: String, sha256: String, model: String, language: String?, in project: ProjectID, by user: UserID,
        at: Timestamp
    ) async throws(StoreError) -> JobID {
        try await write { (db) throws(StoreError) in
            try db.lockProject(project)
            try db.requireActive(project)
            let count: Int = try db.fetchOne("SELECT COUNT(*) FROM \(CaptionJob.tables) WHERE j.project = $1", project)
            guard count < Self.maxFilesPerProject else {
                throw StoreError(
                    .conflict, "A project keeps the captions of at most \(count) files; download and remove some.")
            }
            let job = try db.insertJob(.caption, project: project, version: nil, by: user, at: at)
            try db.run(
                """
                INSERT INTO caption_file (job, uploader, filename, sha256, model, language)
                VALUES ($1, $2, $3, $4, $5, $6)
                """, job, user, filename, sha256, model, language)
            return job
        }
    }

    /// Oldest first.
    package func all(in project: ProjectID) async throws(StoreError) -> [CaptionJob] {
        try await readAll(
            "SELECT \(CaptionJob.columns) FROM \(CaptionJob.tables) WHERE j.project = $1 ORDER BY j.id", project)
    }

    package func file(_ id: JobID, in project: ProjectID) async throws(StoreError) -> CaptionJob {
        try await read { (db) throws(StoreError) in try db.file(id, in: project) }
    }

    /// The hashes of the uploads that wait for their captions.
    package func uploads() async throws(StoreError) -> [String] {
        try await readAll("SELECT sha256 FROM caption_file WHERE sha256 IS NOT NULL")
    }

    /// The JSON that `complete` was given.
    package func cues(of id: JobID) async throws(StoreError) -> String {
        try await read { (db) throws(StoreError) in
            try db.fetchOne(
                "SELECT cues FROM caption_file WHERE job = $1 AND cues IS NOT NULL", id,
                or: StoreError(.notFound, "No captions are ready yet."))
        }
    }

    /// Stores the cues, and marks their job as done. Nothing changes if the claim is not valid.
    package func complete(
        _ claim: JobClaim, cues: String, count: Int, detectedLanguage: String?, at: Timestamp
    ) async throws(StoreError) {
        try await write { (db) throws(StoreError) in
            guard try db.lockJob(claim) else { return }
            try db.run(
                "UPDATE caption_file SET cues = $2, cue_count = $3, detected_language = $4 WHERE job = $1",
                claim.job.id, cues, count, detectedLanguage)
            try db.endJob(claim.job.id, as: .done, because: nil, at: at)
        }
    }

    /// Cancels the job if it has not ended.
    package func remove(_ id: JobID, in project: ProjectID, at: Timestamp) async throws(StoreError) {
        try await write { (db) throws(StoreError) in
            _ = try db.file(id, in: project)
            try db.cancelCaptionJobs(where: "id = $1", id, at: at)
            try db.run("DELETE FROM caption_file WHERE job = $1", id)
        }
    }

    package func removeExpired(at: Timestamp) async throws(StoreError) {
        try await writeStatement(
            "DELETE FROM caption_file WHERE (SELECT j.finished_at FROM job j WHERE j.id = caption_file.job) < $1",
            at.advanced(by: .zero - Self.lifetime))
    }
}

extension CaptionStore.Transaction {
    fileprivate func file(_ id: JobID, in project: ProjectID) throws(StoreError) -> CaptionJob {
        try fetchOne(
            "SELECT \(CaptionJob.columns) FROM \(CaptionJob.tables) WHERE j.id = $1 AND j.project = $2", id, project,
            or: StoreError(.notFound, "There is no job \(id)."))
    }
}

extension JobEnding {
    /// - Parameter condition: SQL for `job`, which gets `argument` as `$1`.
    func cancelCaptionJobs(where condition: String, _ argument: any SQLConvertible, at: Timestamp) throws(StoreError) {
        let jobs: [JobID] = try fetchAll(
            """
            SELECT id FROM job WHERE kind = 'caption' AND state IN ('queued', 'running') AND \(condition)
            ORDER BY id \(dialect.forUpdate)
            """, argument)
        for job in jobs { try endJob(job, as: .cancelled, because: "It was cancelled.", at: at) }
    }

    /// Schedules the deletion of the file that a caption job was given.
    func releaseUpload(of job: JobID) throws(StoreError) {
        for row in try all("SELECT sha256 FROM caption_file WHERE job = $1 AND sha256 IS NOT NULL", job) {
            try scheduleDeletion(of: .blob(row.decode()))
        }
        try run("UPDATE caption_file SET sha256 = NULL WHERE job = $1", job)
    }
}
