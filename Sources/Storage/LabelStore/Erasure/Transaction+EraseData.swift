internal import QuorumCore
internal import ServiceRecords

/// What one transaction of an erasure deletes.
struct ErasureBatch: Sendable {
    /// Everything that is left of the subject.
    static let rest = ErasureBatch(chunks: [], isLast: true)

    let chunks: [ChunkID]
    /// The last batch also looks for chunks that are not listed, and removes the subject's files and name.
    let isLast: Bool
    /// Texts up to this chunk ID need no second search, because their speakers never change. Those of recordings do.
    var searchedThrough: Int64 = 0
}

extension ErasureStore.Transaction {
    /// Erases by mark and sweep: sets `chunk.erasure` on the subject's chunks, then deletes them and their dependents.
    ///
    /// - Parameter id: The tombstone, to which the counts are added.
    /// - Returns: The revocations that repeat this on a restored database.
    func erase(_ batch: ErasureBatch, of subject: ErasureSubject, under id: Int64, in project: ProjectID, at: Timestamp)
        throws(StoreError) -> [Revocation]
    {
        if try exists("SELECT 1 FROM erasure WHERE id = $1 AND chunks = 0", id) {
            try excuseDrawnTasks(of: subject, in: project)
        }
        let sources = try mark(batch, of: subject, under: id, in: project)
        let whole = Set(sources.map(\.id))
        try countMarked(by: id, sources: batch.isLast ? fileCount(of: subject, in: project) : sources.count)
        var revocations = sources.map {
            Revocation(.source, $0.id, createdAt: $0.createdAt, details: [subject.kind.rawValue])
        }
        // A file's own revocation will cover all of its chunks.
        if case .speaker(let name) = subject {
            if batch.isLast { revocations += try uploadRevocations(ofSpeaker: name, in: project) }
            revocations += try chunkRevocations(of: id, in: project, speaker: batch.isLast ? name : nil, besides: whole)
            revocations += try redactMentions(of: PersonName(name), .speaker, id, at: at)
        }
        try removeMarkedTasks(of: id, withSources: whole, at: at)
        for source in sources { try removeSource(source.id, at: at) }
        if batch.isLast, case .speaker(let name) = subject { try removeUploads(ofSpeaker: name, in: project, at: at) }
        return revocations
    }

    /// - Returns: The sources that go with the marked chunks.
    private func mark(_ batch: ErasureBatch, of subject: ErasureSubject, under id: Int64, in project: ProjectID)
        throws(StoreError) -> [(id: SourceID, createdAt: Timestamp)]
    {
        _ = try query(batch.chunks, after: [id]) { "UPDATE chunk SET erasure = $1 WHERE id IN \($0)" }
        if batch.isLast {
            let matches = "s.id = c.source AND s.project = $1 AND \(subject.chunkCondition)"
            // SQLite keeps this order, so it reads either the few newer chunks or those of the project.
            let newer = batch.searchedThrough > 0 ? "chunk c CROSS JOIN source s" : "source s CROSS JOIN chunk c"
            _ = try execute(
                """
                UPDATE chunk SET erasure = $3 WHERE id IN (
                    SELECT c.id FROM source s CROSS JOIN chunk c WHERE COALESCE(s.kind, '') <> 'text' AND \(matches)
                    UNION ALL SELECT c.id FROM \(newer) WHERE s.kind = 'text' AND c.id > $4 AND \(matches))
                """, [project, subject.value, id, batch.searchedThrough])
            return try all(
                """
                SELECT s.id, s.created_at FROM source s
                WHERE s.project = $1 AND \(subject.sourceCondition) ORDER BY s.id
                """,
                project, subject.value
            ).decodeAll(SourceID.self, Timestamp.self)
        }
        let touched = "SELECT c.source FROM chunk c WHERE c.erasure = $1"
        return try all(
            """
            SELECT s.id, s.created_at FROM source s
            WHERE s.id IN (\(touched) UNION SELECT k.source FROM companion_recording k
            WHERE k.recording IN (\(touched)))
            AND NOT EXISTS (SELECT 1 FROM chunk c WHERE c.source = s.id AND c.erasure IS NULL) ORDER BY s.id
            """, id
        ).decodeAll(SourceID.self, Timestamp.self)
    }

    /// Deletes the chunks marked by an erasure and all rows that depend on them.
    ///
    /// - Parameter whole: The sources that the caller removes with all their files.
    func removeMarkedTasks(of erasure: Int64, withSources whole: Set<SourceID> = [], at: Timestamp) throws(StoreError) {
        // Lock the tasks to keep new answers out.
        let tasks = DeclaredTable.markedTasks
        _ = try all("SELECT t.id FROM task t WHERE t.id IN (\(tasks)) \(dialect.forUpdate)", erasure)
        try recordLosses(where: "c.erasure = $1", erasure, under: erasure)
        try removeModels(trainedOn: "c.erasure = $1", erasure, under: erasure, at: at)
        let project = "(SELECT e.project FROM erasure e WHERE e.id = $1)"
        try cancelCaptionJobs(where: "id IN (\(CaptionJob.unidentified(in: project)))", erasure, at: at)
        try countDeletedTasks(
            where: "c.erasure = $1", erasure, in: fetchOne("SELECT project FROM erasure WHERE id = $1", erasure))
        for row in try all("SELECT DISTINCT e.version FROM version_example e WHERE e.task IN (\(tasks))", erasure) {
            try clearVersion(row.decode(), at: at)
        }
        try removeMarkedFiles(of: erasure, besides: whole, at: at)
        try clearArchiveReports(of: erasure)
        try removeMarkedChunks(of: erasure, at: at)
    }

    /// Deletes the rows of marked chunks, and schedules the deletion of the files in their fields.
    func removeMarkedChunks(of erasure: Int64, at: Timestamp) throws(StoreError) {
        for row in try all(
            "SELECT DISTINCT f.sha256 FROM chunk c JOIN chunk_file f ON f.chunk = c.id WHERE c.erasure = $1", erasure)
        {
            try scheduleDeletion(of: .blob(row.decode()))
        }
        try applyRules(of: .tasks, to: erasure, at: at)
    }

    /// Schedules the deletion of marked chunks' files. Their upload goes too, because it has the same content, while
    /// its other chunks stay.
    private func removeMarkedFiles(of erasure: Int64, besides whole: Set<SourceID>, at: Timestamp) throws(StoreError) {
        let marked = "FROM chunk c WHERE c.erasure = $1 AND c.media_key IS NOT NULL"
        for row in try all(
            """
            SELECT c.source, c.media_key \(marked)
            AND EXISTS (SELECT 1 FROM erasure e WHERE e.id = $1 AND e.kind = 'speaker')
            """, erasure)
        {
            let (source, key) = try row.decode(SourceID.self, String.self)
            if !whole.contains(source) { try scheduleDeletion(of: .chunk(key)) }
        }
        let sources: [SourceID] = try fetchAll(
            """
            SELECT DISTINCT s.id FROM chunk c JOIN source s ON s.id = c.source
            WHERE c.erasure = $1 AND s.origin = 'upload'
            """,
            erasure)
        for source in sources where !whole.contains(source) { try removeRecording(of: source, at: at) }
    }

    /// The report on an archive may quote any of its members, which are the sources that arrived while it was read.
    private func clearArchiveReports(of erasure: Int64) throws(StoreError) {
        try run(
            """
            UPDATE source SET warnings = $2
            WHERE project = (SELECT project FROM erasure WHERE id = $1) AND import_as IS NOT NULL
            AND warnings IS NOT NULL
            AND EXISTS (SELECT 1 FROM chunk c JOIN source m ON m.id = c.source
                        WHERE c.erasure = $1 AND m.created_at BETWEEN source.created_at AND source.media_erased_at)
            """, erasure, AuditEvent.erasedDetail)
    }

    /// Schedules the deletion of a source's uploaded file, but not of its chunks.
    func removeRecording(of source: SourceID, at: Timestamp) throws(StoreError) {
        let sha256: String? = try fetchFirst(
            "UPDATE source SET blob_erased_at = $2 WHERE id = $1 AND blob_erased_at IS NULL RETURNING sha256", source,
            at)
        guard let sha256 else { return }
        try scheduleDeletion(of: .blob(sha256))
        try scheduleDeletion(of: .manifests("\(source)"))
    }

    /// Returns revocations for a speaker's unfinished uploads.
    private func uploadRevocations(ofSpeaker name: String, in project: ProjectID) throws(StoreError) -> [Revocation] {
        try all(
            "SELECT id, created_at FROM upload WHERE project = $1 AND group_name = $2 AND source IS NULL", project, name
        ).decodeAll(UploadID.self, Timestamp.self).map { Revocation(.upload, $0, createdAt: $1) }
    }

    func erasureCounts(of subject: ErasureSubject, in project: ProjectID) throws(StoreError) -> DataErasure {
        func count(_ table: String) throws(StoreError) -> Int {
            try countWithChunks(
                of: subject, in: project, "JOIN task t ON t.chunk = c.id JOIN \(table) x ON x.task = t.id")
        }
        var files: [String: Int] = [:]
        for preview in DeclaredFile.all.compactMap(\.preview) where files[preview.name] == nil {
            files[preview.name] = try preview.count(self, subject, project)
        }
        var predictions = try count("prediction")
        if case .source(let id) = subject { predictions += try suggestions(from: id).count }
        return DataErasure(
            id: nil, sources: files["sources", default: 0], chunks: files["chunks", default: 0],
            answers: try count("annotation"), predictions: predictions, examples: try count("version_example"),
            captions: files["captions", default: 0], models: files["models", default: 0])
    }

    /// Counts the subject's chunks `c`, or the rows that `joins` adds to them.
    func countWithChunks(of subject: ErasureSubject, in project: ProjectID, _ joins: String = "") throws(StoreError)
        -> Int
    {
        try fetchOne(
            """
            SELECT COUNT(*) FROM source s JOIN chunk c ON c.source = s.id \(joins)
            WHERE s.project = $1 AND \(subject.chunkCondition)
            """, project, subject.value)
    }

    /// The sources and unfinished uploads that belong entirely to the subject.
    func fileCount(of subject: ErasureSubject, in project: ProjectID) throws(StoreError) -> Int {
        let sources: Int = try fetchOne(
            "SELECT COUNT(*) FROM source s WHERE s.project = $1 AND \(subject.sourceCondition)", project, subject.value)
        guard case .speaker(let name) = subject else { return sources }
        let uploads: Int = try fetchOne(
            "SELECT COUNT(*) FROM upload WHERE project = $1 AND group_name = $2 AND source IS NULL", project, name)
        return sources + uploads
    }

    /// Deletes a source that has no chunks left, and schedules its files for deletion.
    func removeSource(_ source: SourceID, at: Timestamp) throws(StoreError) {
        for row in try all("SELECT sha256 FROM source WHERE id = $1 AND origin = 'upload'", source) {
            try scheduleDeletion(of: .blob(row.decode()))
        }
        try scheduleDeletion(of: .media("\(source)"))
        try applyRules(of: .source, to: source, at: at)
    }

    private func removeUploads(ofSpeaker name: String, in project: ProjectID, at: Timestamp) throws(StoreError) {
        for row in try all(
            """
            SELECT DISTINCT sha256 FROM upload
            WHERE project = $1 AND group_name = $2 AND source IS NULL AND sha256 IS NOT NULL
            """, project, name)
        {
            try scheduleDeletion(of: .blob(row.decode()))
        }
        try applyRules(of: .speaker, to: project, named: name, at: at)
    }
}
