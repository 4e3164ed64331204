internal import Consensus
package import QuorumCore
package import ServiceRecords

/// A chunk that is not stored yet. Its speaker and metadata are taken from `details`.
package struct NewChunk: Sendable {
    package let content: ChunkContent
    package var details: ClipDetails

    package init(_ content: ChunkContent, _ details: ClipDetails) {
        self.content = content
        self.details = details
    }
}

extension SourceStore {
    /// Returns the segments at which a source is still to be cut, if it is a copy of one that was cut at segments.
    package func waitingSegments(of source: SourceID) async throws(StoreError) -> [Cutting.Segment] {
        try await read { (db) throws(StoreError) in
            try db.all(
                """
                SELECT start_time, end_time, channel, item, speaker, group_name, metadata FROM source_segment
                WHERE source = $1 ORDER BY ordinal
                """, source
            ).decodeAll { (row) throws(StoreError) in
                try Cutting.Segment(
                    start: row.next(), end: row.next(), channel: row.next(),
                    details: ClipDetails(item: row.next(), speaker: row.next(), group: row.next(), metadata: row.next())
                )
            }
        }
    }

    /// Stores a source's chunks and creates a task for each.
    ///
    /// - Parameter details: Those of each chunk.
    /// - Parameter claim: The claim on the chunking job, which is marked as done in the same transaction.
    /// - Returns: The tasks in chunk order, or the existing tasks if the source was already chunked.
    /// - Throws: `.conflict` if the claim is no longer valid.
    @discardableResult
    package func completeChunking(
        of source: SourceID, kind: MediaKind, duration: Double?, chunks: [ChunkContent], details: [ClipDetails]? = nil,
        warnings: [Message] = [], under claim: JobClaim? = nil, dividing divide: CaptionDivision? = nil, at: Timestamp
    ) async throws(StoreError) -> [LabelingTask] {
        try await write { (db) throws(StoreError) in
            if let claim {
                guard try db.lockJob(claim) else {
                    throw StoreError(.conflict, "Job \(claim.job.id) was cancelled or taken over by another worker.")
                }
                try db.endJob(claim.job.id, as: .done, because: nil, at: at)
            }
            let project = try db.lockProjectSettings(db.source(source).project)
            let state: SourceState = try db.fetchOne(
                "SELECT state FROM source WHERE id = $1 \(db.dialect.forUpdate)", source)
            if state == .ready { return try db.tasks(of: source) }
            try db.markReady(source, kind: kind, duration: duration)
            if !warnings.isEmpty {
                try db.run(
                    "UPDATE source SET warnings = $2 WHERE id = $1", source,
                    warnings.map(\.stored).joined(separator: "\n"))
            }
            let details = details ?? chunks.map { _ in ClipDetails() }
            let tasks = try db.addTasks(zip(chunks, details).map(NewChunk.init), to: source, in: project, at: at)
            try db.addCaptionDrafts(to: nil, of: source, in: project, dividing: divide, at: at)
            db.audit("source.chunked", "source \(source)", detail: "\(chunks.count) chunks", by: nil, at: at)
            return tasks
        }
    }
}

extension JobEnding {
    /// Marks a source as failed, unless it is already chunked.
    func failChunking(of source: SourceID, reason: Message, at: Timestamp) throws(StoreError) {
        let changed = try run(
            "UPDATE source SET state = 'failed', failure = $2 WHERE id = $1 AND state <> 'ready'", source, reason.stored
        )
        guard changed == 1 else { return }
        audit("source.failed", "source \(source)", by: nil, at: at)
    }
}

extension SourceStore.Transaction {
    fileprivate func tasks(of source: SourceID) throws(StoreError) -> [LabelingTask] {
        try fetchAll(
            """
            SELECT \(LabelingTask.columns) FROM chunk c JOIN task t ON t.chunk = c.id
            WHERE c.source = $1 ORDER BY c.ordinal
            """, source)
    }

    func markReady(_ source: SourceID, kind: MediaKind, duration: Double?) throws(StoreError) {
        try run(
            "UPDATE source SET state = 'ready', failure = NULL, kind = $2, duration = $3 WHERE id = $1", source,
            kind.rawValue, duration)
        try run("DELETE FROM source_segment WHERE source = $1", source)
    }

    /// Appends chunks to a source, with an open task for each.
    func addTasks(
        _ chunks: [NewChunk], to source: SourceID, in project: Project, at: Timestamp
    ) throws(StoreError) -> [LabelingTask] {
        let (uploader, first) = try one(
            """
            SELECT COALESCE(uploader, 0), (SELECT COALESCE(MAX(ordinal) + 1, 0) FROM chunk WHERE source = $1)
            FROM source WHERE id = $1
            """, source
        ).decode(Int64.self, Int.self)
        var tasks: [LabelingTask] = []
        let firstNumber = try takeTaskNumbers(chunks.count, in: project.id)
        for (ordinal, chunk) in zip(first..., chunks) {
            tasks.append(
                try insertTask(
                    for: insert(chunk, of: source, ordinal: ordinal), number: firstNumber + tasks.count,
                    item: chunk.details.item, in: project,
                    at: project.dispatch.position(source: source.value, ordinal: ordinal),
                    excluding: project.dispatch.servesOwnUploads ? 0 : uploader))
        }
        let ordinals = first...first + chunks.count
        if chunks.contains(where: { $0.details.metadata != nil }) { try recordColumns(of: source, rows: ordinals) }
        try recordFiles(of: source, rows: ordinals, in: project)
        try allocateNewTasks(of: source, ordinals: ordinals, in: project.id, at: at)
        try queuePredictions(of: source, ordinals: ordinals, in: project.id, at: at)
        if !chunks.isEmpty { try queueCompanions(ofRecording: source, at: at) }
        return tasks
    }

    func insert(_ chunk: NewChunk, of source: SourceID, ordinal: Int) throws(StoreError) -> ChunkID {
        let details = chunk.details
        return switch chunk.content {
        case .audio(let span):
            try fetchOne(
                """
                INSERT INTO chunk (source, ordinal, first_unit, end_unit, sample_rate, start_time, end_time, cut,
                                   confidence, media_key, peak_dbfs, rms_dbfs, channel, speaker, group_name, metadata,
                                   media_sha256)
                VALUES (\(placeholders(17))) RETURNING id
                """,
                source, ordinal, span.startSample, span.endSample, span.sampleRate, span.start, span.end,
                span.cut.rawValue, span.confidence, span.mediaKey, span.peakDBFS, span.rmsDBFS, span.channel,
                details.speaker, details.group, details.metadata, span.sha256)
        case .text(let span):
            try fetchOne(
                """
                INSERT INTO chunk (source, ordinal, first_unit, end_unit, text, option_a, option_b, group_name, metadata)
                VALUES (\(placeholders(9))) RETURNING id
                """, source, ordinal, span.startByte, span.endByte, span.text, span.pair?.a, span.pair?.b,
                details.group, details.metadata)
        }
    }

    /// - Parameter account: The user who may not answer the task, or 0 for none.
    func insertTask(
        for chunk: ChunkID, number: Int, item: String? = nil, in project: Project, at position: Int64,
        excluding account: Int64
    ) throws(StoreError) -> LabelingTask {
        let outcome = project.question.decide([], policy: project.policy).outcome
        let id: TaskID = try fetchOne(
            """
            INSERT INTO task (project, chunk, state, answers, leases, wanted, max_answers, position, barred, item,
                              number)
            VALUES ($1, $2, 'open', 0, 0, $3, $4, $5, $6, $7, $8) RETURNING id
            """, project.id, chunk, outcome.wanted, project.policy.max, position, account, item, number)
        try drawNewTasks(of: [chunk], in: project)
        return LabelingTask(id: id, project: project.id, chunk: chunk, state: .open, maxAnswers: project.policy.max)
    }
}

extension TaskInserting {
    /// Creates an open task for each of a text's chunks, in bulk.
    ///
    /// `wanted` is how many annotators may hold it at once, `position` its place in the serving order, and `barred` the
    /// uploader if they may not label it, or else 0.
    func insertTasks(
        _ tasks: [(chunk: ChunkID, position: Int64, item: String?)], of source: SourceID, in project: Project
    ) throws(StoreError) {
        let barred: Int64 =
            try project.dispatch.servesOwnUploads
            ? 0 : one("SELECT COALESCE(uploader, 0) FROM source WHERE id = $1", source).decode()
        let wanted = project.question.decide([], policy: project.policy).outcome.wanted
        let firstNumber = try takeTaskNumbers(tasks.count, in: project.id)
        let rows = zip(firstNumber..., tasks).map { number, task -> [SQLValue] in
            let (chunk, position, item) = task
            return [
                project.id.sql, chunk.sql, "open".sql, 0.sql, 0.sql, wanted.sql, project.policy.max.sql, position.sql,
                barred.sql, item.sql, number.sql,
            ]
        }
        try insert(
            rows, into: "task",
            [
                "project", "chunk", "state", "answers", "leases", "wanted", "max_answers", "position", "barred", "item",
                "number",
            ])
        try drawNewTasks(of: tasks.map(\.chunk), in: project)
    }
}
