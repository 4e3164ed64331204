package import QuorumCore
package import ServiceRecords

/// The source that a captioned file has become, and how far its tasks are.
package struct CaptionTasks: Sendable {
    package let source: SourceID
    package let state: SourceState
    /// The number of tasks, without those that a moved cut has replaced.
    package let all: Int
    /// The number of those that are settled or discarded.
    package let settled: Int
}

extension SourceStore {
    /// Returns the sources of those captions that have one.
    package func tasks(ofCaptions jobs: [JobID]) async throws(StoreError) -> [JobID: CaptionTasks] {
        try await read { (db) throws(StoreError) in
            let count = """
                SELECT COUNT(*) FROM chunk c JOIN task t ON t.chunk = c.id
                WHERE c.source = s.id AND c.replaced_at IS NULL
                """
            let rows = try db.query(jobs) {
                """
                SELECT f.job, s.id, s.state, (\(count)), (\(count) AND (t.state = 'settled' OR t.discarded = 1))
                FROM caption_file f JOIN source s ON s.id = f.source WHERE f.job IN \($0)
                """
            }
            return Dictionary(
                try rows.decodeAll { (row) throws(StoreError) -> (JobID, CaptionTasks) in
                    try (
                        row.next(),
                        CaptionTasks(source: row.next(), state: row.next(), all: row.next(), settled: row.next())
                    )
                }
            ) { first, _ in first }
        }
    }

    /// Returns those captions that have not become tasks, although the project has their recording with a label.
    package func captionsLackingCorrections(in project: ProjectID) async throws(StoreError) -> Set<JobID> {
        try await read { (db) throws(StoreError) in
            guard try db.project(project).form.plainKind == .transcription else { return [] }
            let jobs: [JobID] = try db.fetchAll(
                """
                SELECT f.job FROM \(CaptionJob.tables) WHERE j.project = $1 AND j.state = 'done' AND EXISTS (
                    SELECT 1 FROM source s CROSS JOIN chunk c CROSS JOIN task t
                    WHERE s.project = $1 AND s.sha256 = f.content_sha256 AND s.state <> 'failed'
                    AND s.id <> COALESCE(f.source, 0) AND COALESCE(s.audio_stream, 0) = COALESCE(f.track, 0)
                    AND c.source = s.id AND c.replaced_at IS NULL AND t.chunk = c.id AND t.state = 'settled')
                """, project)
            return Set(jobs)
        }
    }

    /// Returns whether the project must be sent a captioned file again before the file can become tasks.
    ///
    /// - Throws: `.conflict` if the captions cannot become tasks.
    package func needsRecording(ofCaptions id: JobID, in project: ProjectID) async throws(StoreError) -> Bool {
        try await read { (db) throws(StoreError) in
            let file = try db.captionFile(id, in: project)
            let sha256 = try file.hashForTasks(in: db.project(project))
            guard file.sha256 == nil else { return false }
            return try db.source(withHash: sha256, in: project) == nil
        }
    }

    /// Makes a captioned file a source, unless it is one, whose tasks start from the captions and are served first.
    ///
    /// Repeating the call only has those tasks served first again, or retries a source that has failed.
    ///
    /// - Parameters:
    ///   - received: The hash of the file that was sent again. The caller keeps its blob locked.
    ///   - details: Those of the source, if it is new.
    /// - Returns: false if nothing has changed, because the project does not have the recording.
    /// - Throws: `.invalid` for another file, `.conflict` if the captions cannot become tasks, and whatever refuses an
    ///   upload.
    package func addTasks(
        fromCaptions id: JobID, received: (sha256: String, bytes: Int64)?, details: SourceDetails,
        in project: ProjectID,
        by manager: UserID, dividing divide: @escaping CaptionDivision, at: Timestamp
    ) async throws(StoreError) -> Bool {
        try await write { (db) throws(StoreError) in
            // Lock order: project, captions, source, tasks.
            try db.lockProject(project)
            try db.requireActive(project)
            let settings = try db.project(project)
            let linked: SourceID? = try db.fetchFirst(
                "SELECT COALESCE(source, 0) FROM caption_file WHERE job = $1 \(db.dialect.forUpdate)", id)
            let file = try db.captionFile(id, in: project)
            let sha256 = try file.hashForTasks(in: settings)
            try file.check(isFileWithHash: received?.sha256 ?? sha256)
            let existing = try db.source(withHash: sha256, in: project, lock: db.dialect.forUpdate)
            guard existing != nil || received != nil || file.sha256 != nil else { return false }
            if let existing, existing.id != linked { try db.check(existing, fits: file) }
            try db.releaseKeptRecordings(withHash: sha256, in: project)
            let source: SourceID
            if let existing {
                source = existing.id
            } else {
                let new = NewSource(
                    project: project, filename: file.filename, sha256: sha256, bytes: received?.bytes ?? file.bytes,
                    details: details, cutting: Cutting.pauses.with(stream: file.tracks.isEmpty ? nil : file.track))
                try db.reserve(new.bytes, in: project, filename: new.filename, details: details)
                source = try db.addSource(new, by: manager, at: at)
            }
            guard source != linked else {
                try db.serveFirst(source, in: project)
                return true
            }
            try db.run("UPDATE caption_file SET source = $2, linked_at = $3 WHERE job = $1", id, source, at)
            db.audit("source.captioned", "source \(source)", detail: "job \(id)", by: manager, at: at)
            try db.addCaptionDrafts(to: nil, of: source, in: settings, dividing: divide, at: at)
            return true
        }
    }
}

extension CaptionJob {
    /// - Throws: `.invalid` unless these captions were written for the file with that hash.
    package func check(isFileWithHash sha256: String) throws(StoreError) {
        guard sha256 != contentSHA256 else { return }
        throw StoreError(
            .invalid, "This is not the file that was captioned; choose \"\(filename)\" as it was uploaded.",
            field: "body")
    }

    /// Returns the hash by which the captions' recording is recognised.
    ///
    /// - Throws: `.conflict` if the captions cannot become tasks.
    fileprivate func hashForTasks(in project: Project) throws(StoreError) -> String {
        guard job.state == .done else { throw StoreError(.conflict, "No captions are ready yet.") }
        guard project.form.plainKind == .transcription else {
            throw StoreError(
                .conflict, "Captions can be corrected only in a project that asks for a transcript and nothing else.")
        }
        // With another recording, the words would mislead, and outlast the erasure of their own.
        guard let contentSHA256 else {
            throw StoreError(
                .conflict, "These captions are too old for their file to be recognised; caption the file again.")
        }
        return contentSHA256
    }
}

extension SourceStore.Transaction {
    /// Returns the project's source with this content, unless that source has failed.
    fileprivate func source(withHash sha256: String, in project: ProjectID, lock: String = "") throws(StoreError)
        -> Source?
    {
        try fetchFirst(
            """
            SELECT \(Source.columns) FROM source s
            WHERE s.project = $1 AND s.sha256 = $2 AND s.state <> 'failed' \(lock)
            """, project, sha256)
    }

    /// - Throws: `.conflict` unless the source's tasks play the sound that was captioned.
    fileprivate func check(_ source: Source, fits file: CaptionJob) throws(StoreError) {
        guard try exists("SELECT 1 FROM source WHERE id = $1 AND media_erased_at IS NULL", source.id) else {
            throw StoreError(
                .conflict,
                "The project already has this file as \"\(source.filename)\", whose audio has expired; caption the "
                    + "file in another project.")
        }
        guard source.cutting.stream ?? 0 == file.track ?? 0 else {
            throw StoreError(
                .conflict,
                "The project already has this file as \"\(source.filename)\", with another audio track; caption that "
                    + "track instead.")
        }
    }

    /// Leaves a recording to its source, so that the quota counts it once and no copy outlasts the source's retention.
    fileprivate func releaseKeptRecordings(withHash sha256: String, in project: ProjectID) throws(StoreError) {
        let jobs: [JobID] = try fetchAll(
            "SELECT f.job FROM \(CaptionJob.tables) WHERE f.sha256 = $1 AND j.project = $2 AND j.state = 'done'",
            sha256,
            project)
        for job in jobs { try releaseRecording(of: job) }
    }
}
