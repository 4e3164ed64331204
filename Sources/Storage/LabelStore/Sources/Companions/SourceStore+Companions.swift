package import QuorumCore
package import ServiceRecords

extension SourceStore {
    /// Returns those of the sources that are companions.
    package func companions(among sources: [Source]) async throws(StoreError) -> [SourceID: Companion] {
        let ids = sources.filter { $0.kind == nil }.map(\.id)
        guard !ids.isEmpty else { return [:] }
        let reported = Set(sources.filter { !$0.warnings.isEmpty }.map(\.id))
        return try await read { (db) throws(StoreError) in
            var companions: [SourceID: Companion] = [:]
            let rows = try db.query(ids) {
                """
                SELECT s.id, s.waits_for, \(CompanionOptions.columns) FROM source s
                WHERE s.id IN \($0) AND s.import_as IS NOT NULL
                """
            }
            for row in rows {
                let (id, stored, options) = try row.decode(SourceID.self, String?.self, CompanionOptions.self)
                let need = stored.flatMap(CompanionNeed.init)
                // A text with a report has been applied. It may wait on for tasks in which nothing is ever heard.
                let isApplied = need == .timedWords && reported.contains(id)
                companions[id] = Companion(need: isApplied ? nil : need, options: options)
            }
            let links = try db.query(Array(companions.keys)) {
                """
                SELECT k.source, r.id, r.filename FROM companion_recording k JOIN source r ON r.id = k.recording
                WHERE k.source IN \($0) ORDER BY r.id
                """
            }
            for row in links {
                let (id, recording, filename) = try row.decode(SourceID.self, SourceID.self, String.self)
                companions[id]?.recordings.append((recording, filename))
            }
            return companions
        }
    }

    /// Records how far a companion was imported, and ends its job. If what it waits for has come in the meantime, it is
    /// queued again.
    ///
    /// - Parameter report: What was taken and left out, a line each.
    /// - Throws: `.conflict` if the claim is no longer valid.
    package func completeImport(
        of id: SourceID, _ progress: CompanionProgress, report: [Message], under claim: JobClaim, at: Timestamp
    ) async throws(StoreError) {
        try await write { (db) throws(StoreError) in
            guard try db.lockJob(claim) else {
                throw StoreError(.conflict, "Job \(claim.job.id) was cancelled or taken over by another worker.")
            }
            try db.endJob(claim.job.id, as: .done, because: nil, at: at)
            let source = try db.source(id)
            // With this lock and those below, whatever it waits for is either seen here, or finds it waiting.
            if let lock = db.dialect.lockImports { _ = try db.all(lock, source.project) }
            let (missing, isDue) = try db.recordings(lackedBy: source, progress)
            try db.link(id, to: progress.recordings + missing)
            try db.run("DELETE FROM companion_name WHERE source = $1", id)
            try db.run("DELETE FROM companion_speaker WHERE source = $1", id)
            // Nobody could ask to erase any other name.
            let speakers = progress.speakers.filter { $0.utf8.count <= 1000 && !$0.containsNUL }
            try db.insert(speakers.map { [id.sql, $0.sql] }, into: "companion_speaker", ["source", "name"])
            let keys =
                progress.names.flatMap(RecordingIndex.keys(ofLocation:))
                + (progress.lacksNamesake ? RecordingIndex.keys(ofCompanion: source.filename) : [])
            try db.insert(Set(keys).map { [id.sql, $0.sql] }, into: "companion_name", ["source", "name_hash"])
            try db.run(
                "UPDATE source SET state = 'ready', failure = NULL, waits_for = $2, warnings = $3 WHERE id = $1", id,
                progress.need?.rawValue, report.isEmpty ? nil : report.map(\.stored).joined(separator: "\n"))
            if isDue { try db.queueCompanions(where: "id = $1", id, at: at) }
            // Its members are sources of their own now, and must not outlast their erasure in here.
            if CompanionOptions.isArchive(source.filename) {
                try db.run("UPDATE source SET media_erased_at = $2 WHERE id = $1", id, at)
                try db.scheduleDeletion(of: .blob(source.sha256))
            }
        }
    }
}

extension SourceStore.Transaction {
    /// Makes a new source a companion if its name says so, and links it to the recording that it is named after.
    func markIfCompanion(_ id: SourceID, _ new: NewSource) throws(StoreError) {
        let options = try new.companion.resolved(for: new.filename, in: project(new.project))
        var need: CompanionNeed?
        if options != nil, !CompanionOptions.isArchive(new.filename) {
            // Only names that begin alike are compared here. The job compares all.
            let start = FileLocation(path: new.filename).recordingName.prefix {
                $0.isASCII && ($0.isLetter || $0.isNumber)
            }
            let files = try uploadedFiles(in: new.project, containing: start.lowercased())
            let recording = RecordingIndex(files.filter { $0.kind != .text && $0.source != id })
                .find(companion: new.filename).file
            try link(id, to: [recording?.source].compactMap { $0 })
            if recording?.kind == nil { need = .recording }
        }
        try run(
            """
            UPDATE source SET import_as = $2, import_cut = $3, import_model = $4, import_author = $5, waits_for = $6
            WHERE id = $1
            """, id, options?.subject, options?.cut, options?.model, options?.author, need?.rawValue)
    }

    /// Queues the companions that wait for a recording which has got tasks. Drafts that went with its old tasks come
    /// again, unless their file would cut it again.
    func queueCompanions(ofRecording id: SourceID, at: Timestamp) throws(StoreError) {
        let recording = try source(id)
        guard recording.kind == .audio else { return }
        try queueCompanions(
            where: """
                id IN (SELECT source FROM companion_name WHERE name_hash = $2) AND +project = $1
                """, recording.project, RecordingIndex.key(ofRecording: recording.filename), at: at)
        try queueCompanions(
            where: """
                id IN (SELECT source FROM companion_recording WHERE recording = $1)
                AND import_as = 'predictions' AND import_cut IS NULL
                """, id, at: at)
    }

    /// - Returns: The recordings that the import did not find or found uncut, and whether it could go on now.
    fileprivate func recordings(
        lackedBy source: Source, _ progress: CompanionProgress
    ) throws(StoreError) -> (found: [SourceID], isDue: Bool) {
        switch progress.need {
        case nil: return ([], false)
        case .timedWords:
            let heard = try query(progress.recordings, after: [Prediction.alignedText]) {
                """
                SELECT 1 FROM chunk c JOIN task t ON t.chunk = c.id
                WHERE c.source IN \($0) AND \(HeardTask.isCurrent)
                    AND EXISTS (SELECT 1 FROM prediction p WHERE p.task = t.id AND p.model <> $1)
                """
            }
            return ([], heard.count > progress.heardTasks)
        case .recording:
            let index = RecordingIndex(try uploadedFiles(in: source.project).filter { $0.kind != .text })
            var matches = progress.names.map { index.find($0) }
            if progress.lacksNamesake, matches.allSatisfy({ $0.file == nil }) {
                matches.append(index.find(companion: source.filename))
            }
            let found = matches.compactMap(\.file?.source)
            let states: [SourceState] = try query(found) {
                "SELECT state FROM source WHERE id IN \($0) ORDER BY id \(dialect.forUpdate)"
            }.decodeAll { (row) throws(StoreError) in try row.next() }
            return (found, states.contains(.ready))
        }
    }

    fileprivate func link(_ id: SourceID, to recordings: [SourceID]) throws(StoreError) {
        for recording in Set(recordings).sorted() {
            try run(
                """
                INSERT INTO companion_recording (source, recording)
                SELECT CAST($1 AS BIGINT), id FROM source WHERE id = $2 ON CONFLICT DO NOTHING
                """, id, recording)
        }
    }
}

extension PredictionWriting {
    /// Queues the texts that wait for drafts of these tasks' recordings. The caller holds `lockImports`.
    ///
    /// - Parameter tasks: Those that have got a draft. It is only called if a text waits.
    func queueCompanionsAwaitingDrafts(
        in project: ProjectID, at: Timestamp, tasks: () throws(StoreError) -> [TaskID]
    ) throws(StoreError) {
        guard try exists("SELECT 1 FROM source WHERE project = $1 AND waits_for = 'timed_words'", project) else {
            return
        }
        let companions = try query(tasks()) {
            """
            SELECT DISTINCT k.source FROM task t CROSS JOIN chunk c CROSS JOIN companion_recording k
            WHERE t.id IN \($0) AND c.id = t.chunk AND k.recording = c.source
            """
        }.decodeAll(SourceID.self)
        for id in Set(companions).sorted() {
            try queueCompanions(where: "id = $1 AND waits_for = 'timed_words'", id, at: at)
        }
    }

    /// One whose job is still running is left alone, because that job checks again when it ends.
    fileprivate func queueCompanions(
        where condition: String, _ arguments: any SQLConvertible..., at: Timestamp
    ) throws(StoreError) {
        let rows = try query(
            """
            UPDATE source SET state = 'queued', waits_for = NULL
            WHERE state = 'ready' AND import_as IS NOT NULL AND \(condition) RETURNING project, id
            """, arguments)
        for (project, id) in try rows.decodeAll(ProjectID.self, SourceID.self).sorted(by: { $0.1 < $1.1 }) {
            try run(
                "INSERT INTO job (project, kind, source, state, created_at) VALUES ($1, 'chunk', $2, 'queued', $3)",
                project, id, at)
        }
    }
}
