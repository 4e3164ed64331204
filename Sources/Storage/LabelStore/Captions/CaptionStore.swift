package import QuorumCore
package import ServiceRecords

/// Caption jobs and their cues.
package struct CaptionStore: Store {
    struct Transaction: JobEnding, ProjectReading, RevocationRecording { let open: OpenTransaction }

    private static let maxFilesPerProject = 500
    private static let lifetime: Duration = .seconds(30 * 86_400)

    let database: StoreDatabase

    /// - Throws: `.conflict` if the project is archived or has too many files, `.invalid` if the file breaks the
    ///   project's rules for uploads, or `.quotaFull`.
    package func enqueue(
        filename: String, sha256: String, bytes: Int64, details: SourceDetails, choices: CaptionChoices,
        in project: ProjectID,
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
                                          group_name, licence, consent, track, keeps_recording, all_chunks)
                VALUES ($1, $2, $3, $4, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13)
                """, job, user, filename, sha256, bytes, choices.model, details.language, details.group,
                details.licence,
                details.consent, choices.track, choices.keepsRecording, choices.sendsAllChunks)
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

    /// The hashes of the uploads that wait for their captions, or are kept with them.
    package func uploads() async throws(StoreError) -> [String] {
        try await readAll("SELECT DISTINCT sha256 FROM caption_file WHERE sha256 IS NOT NULL")
    }

    /// Gives up an upload that the storage no longer has, as may happen to a restored database.
    ///
    /// The jobs that wait for the upload fail. Finished captions stay, without their recording.
    package func forgetUpload(_ sha256: String, at: Timestamp) async throws(StoreError) {
        try await write { (db) throws(StoreError) in
            let jobs: [JobID] = try db.fetchAll(
                """
                SELECT id FROM job WHERE state IN ('queued', 'running')
                AND id IN (SELECT job FROM caption_file WHERE sha256 = $1) ORDER BY id \(db.dialect.forUpdate)
                """, sha256)
            for job in jobs {
                try db.endJob(job, as: .failed, because: "The file is no longer stored; upload it again.", at: at)
            }
            try db.releaseRecordings(where: "sha256 = $1", sha256)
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

    /// Stores a job's result, and marks the job as done. Nothing changes if the claim is not valid.
    package func complete(_ claim: JobClaim, with result: CaptionResult, at: Timestamp) async throws(StoreError) {
        let transcript = result.transcript.stored
        try await write { (db) throws(StoreError) in
            guard try db.lockJob(claim) else { return }
            try db.run(
                """
                UPDATE caption_file SET cues = $2, cue_count = $3, transcript = $4, places = $5, detected_language = $6,
                                        track = $7, tracks = $8, warnings = $9
                WHERE job = $1
                """, claim.job.id, result.cues, result.cueCount, transcript, result.transcript.places.storedForCaptions,
                result.detectedLanguage, result.track, result.tracks.storedForCaptions,
                result.warnings.map(\.stored).joined(separator: "\n"))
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

    /// Deletes the kept recordings that have outlived their project's period for media. Their captions stay.
    package func releaseExpiredRecordings(at: Timestamp) async throws(StoreError) {
        let expired: [JobID] = try await readAll(
            """
            SELECT f.job FROM \(CaptionJob.tables) JOIN storage_rule r ON r.project = j.project
            WHERE f.sha256 IS NOT NULL AND j.state = 'done'
            AND j.finished_at <= $1 - CAST(r.media_days AS BIGINT) * 86400000 ORDER BY f.job
            """, at)
        guard !expired.isEmpty else { return }
        try await write { (db) throws(StoreError) in
            for job in expired { try db.releaseRecording(of: job) }
        }
    }

    /// Removes old captions, except for those of files that have become tasks.
    package func removeExpired(at: Timestamp) async throws(StoreError) {
        let expired: [JobID] = try await readAll(
            """
            SELECT f.job FROM \(CaptionJob.tables) WHERE j.finished_at < $1
            AND NOT EXISTS (SELECT 1 FROM source s WHERE s.id = f.source AND s.state <> 'failed') ORDER BY f.job
            """,
            at.advanced(by: .zero - Self.lifetime))
        guard !expired.isEmpty else { return }
        try await revoke { (db) throws(StoreError) in
            try db.recordRevocations(db.removeCaptions(expired, as: .expired, by: nil, at: at), at: at)
        }
    }
}
