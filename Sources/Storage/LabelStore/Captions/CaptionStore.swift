package import QuorumCore

/// Caption jobs and their cues.
package struct CaptionStore: Store {
    struct Transaction: JobEnding, ProjectReading, RevocationRecording { let open: OpenTransaction }

    private static let maxFilesPerProject = 500
    private static let lifetime: Duration = .seconds(30 * 86_400)

    let database: StoreDatabase

    /// - Throws: `.conflict` if the project is archived or has too many files, `.invalid` if the file breaks the
    ///   project's rules for uploads, or `.quotaFull`.
    package func enqueue(
        filename: String, sha256: String, bytes: Int64, details: SourceDetails, model: String, in project: ProjectID,
        by user: UserID, at: Timestamp
    ) async throws(StoreError) -> JobID {
        try await write { (db) throws(StoreError) in
            try db.lockProject(project)
            try db.requireActive(project)
            let count: Int = try db.fetchOne("SELECT COUNT(*) FROM \(CaptionJob.tables) WHERE j.project = $1", project)
            guard count < Self.maxFilesPerProject else {
                throw StoreError(
                    .conflict, "A project keeps the captions of at most \(count) files; download and remove some.")
            }
            try db.reserve(bytes, in: project, filename: filename, details: details)
            let job = try db.insertJob(.caption, project: project, version: nil, by: user, at: at)
            try db.run(
                """
                INSERT INTO caption_file (job, uploader, filename, sha256, content_sha256, bytes, model, language,
                                          group_name, licence, consent)
                VALUES ($1, $2, $3, $4, $4, $5, $6, $7, $8, $9, $10)
                """, job, user, filename, sha256, bytes, model, details.language, details.group, details.licence,
                details.consent)
            return job
        }
    }

    /// Oldest first.
    package func all(in project: ProjectID) async throws(StoreError) -> [CaptionJob] {
        try await readAll(
            "SELECT \(CaptionJob.columns) FROM \(CaptionJob.tables) WHERE j.project = $1 ORDER BY j.id", project)
    }

    package func file(_ id: JobID, in project: ProjectID) async throws(StoreError) -> CaptionJob {
        try await read { (db) throws(StoreError) in try db.captionFile(id, in: project) }
    }

    /// The hashes of the uploads that wait for their captions.
    package func uploads() async throws(StoreError) -> [String] {
        try await readAll("SELECT DISTINCT sha256 FROM caption_file WHERE sha256 IS NOT NULL")
    }

    /// Fails the jobs that wait with an upload which the storage no longer has, as those of a restored database may.
    package func failJobs(withUpload sha256: String, at: Timestamp) async throws(StoreError) {
        try await write { (db) throws(StoreError) in
            let jobs: [JobID] = try db.fetchAll(
                """
                SELECT id FROM job WHERE state IN ('queued', 'running')
                AND id IN (SELECT job FROM caption_file WHERE sha256 = $1) ORDER BY id \(db.dialect.forUpdate)
                """, sha256)
            for job in jobs {
                try db.endJob(job, as: .failed, because: "The file is no longer stored; upload it again.", at: at)
            }
        }
    }

    /// The JSON that `complete` was given.
    package func cues(of id: JobID) async throws(StoreError) -> String {
        try await read { (db) throws(StoreError) in
            try db.fetchOne(
                "SELECT cues FROM caption_file WHERE job = $1 AND cues IS NOT NULL", id,
                or: StoreError(.notFound, "No captions are ready yet."))
        }
    }

    /// The timed words and the places to check of a finished job.
    package func transcript(of id: JobID, in project: ProjectID) async throws(StoreError) -> CaptionTranscript {
        try await read { (db) throws(StoreError) in try db.captionTranscript(of: id, in: project) }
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
    package func remove(_ id: JobID, in project: ProjectID, by manager: UserID, at: Timestamp) async throws(StoreError)
    {
        try await revoke { (db) throws(StoreError) in
            _ = try db.captionFile(id, in: project)
            try db.recordRevocations(db.removeCaptions([id], as: .deleted, by: manager, at: at), at: at)
        }
    }

    package func removeExpired(at: Timestamp) async throws(StoreError) {
        let expired: [JobID] = try await readAll(
            "SELECT f.job FROM \(CaptionJob.tables) WHERE j.finished_at < $1 ORDER BY f.job",
            at.advanced(by: .zero - Self.lifetime))
        guard !expired.isEmpty else { return }
        try await revoke { (db) throws(StoreError) in
            try db.recordRevocations(db.removeCaptions(expired, as: .expired, by: nil, at: at), at: at)
        }
    }
}
