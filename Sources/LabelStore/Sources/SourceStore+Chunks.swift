internal import Consensus
package import QuorumCore

extension SourceStore {
    /// Stores a source's chunks and creates a task for each.
    ///
    /// - Parameter claim: The claim on the chunking job, which is marked as done in the same transaction.
    /// - Returns: The tasks in chunk order, or the existing tasks if the source was already chunked.
    /// - Throws: `.conflict` if the claim is no longer valid.
    @discardableResult
    package func completeChunking(
        of source: SourceID, kind: MediaKind, duration: Double?, chunks: [ChunkContent], under claim: JobClaim? = nil,
        at: Timestamp
    ) async throws(StoreError) -> [LabelingTask] {
        try await write { (db) throws(StoreError) in
            if let claim {
                guard try db.lockJob(claim) else {
                    throw StoreError(.conflict, "Job \(claim.job.id) was cancelled or taken over by another worker.")
                }
                try db.endJob(claim.job.id, as: .done, because: nil, at: at)
            }
            let project = try db.lockProjectSettings(db.source(source).project)
            let row = try db.one(
                "SELECT state, COALESCE(uploader, 0) FROM source WHERE id = $1 \(db.dialect.forUpdate)", source)
            let (state, uploader) = try row.decode(SourceState.self, Int64.self)
            let excludedAccount = project.dispatch.servesOwnUploads ? 0 : uploader
            if state == .ready { return try db.tasks(of: source) }
            try db.run(
                "UPDATE source SET state = 'ready', failure = NULL, kind = $2, duration = $3 WHERE id = $1", source,
                kind.rawValue, duration)
            var tasks: [LabelingTask] = []
            for (ordinal, content) in chunks.enumerated() {
                let chunk = try db.insert(content, of: source, ordinal: ordinal)
                let position = project.dispatch.position(source: source.value, ordinal: ordinal)
                tasks.append(try db.insertTask(for: chunk, in: project, at: position, excluding: excludedAccount))
            }
            try db.allocateNewTasks(of: source, ordinals: 0...chunks.count, in: project.id, at: at)
            try db.queuePredictions(of: source, ordinals: 0...chunks.count, in: project.id, at: at)
            db.audit("source.chunked", "source \(source)", detail: "\(chunks.count) chunks", by: nil, at: at)
            return tasks
        }
    }
}

extension JobEnding {
    /// Marks a source as failed, unless it is already chunked.
    func failChunking(of source: SourceID, reason: String, at: Timestamp) throws(StoreError) {
        let changed = try run(
            "UPDATE source SET state = 'failed', failure = $2 WHERE id = $1 AND state <> 'ready'", source, reason)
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

    func insert(_ content: ChunkContent, of source: SourceID, ordinal: Int) throws(StoreError) -> ChunkID {
        switch content {
        case .audio(let span):
            try fetchOne(
                """
                INSERT INTO chunk (source, ordinal, first_unit, end_unit, sample_rate, start_time, end_time, cut,
                                   confidence, media_key, peak_dbfs, rms_dbfs)
                VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12) RETURNING id
                """,
                source, ordinal, span.startSample, span.endSample, span.sampleRate, span.start, span.end,
                span.cut.rawValue, span.confidence, span.mediaKey, span.peakDBFS, span.rmsDBFS)
        case .text(let span):
            try fetchOne(
                """
                INSERT INTO chunk (source, ordinal, first_unit, end_unit, text, option_a, option_b)
                VALUES ($1, $2, $3, $4, $5, $6, $7) RETURNING id
                """, source, ordinal, span.startByte, span.endByte, span.text, span.pair?.a, span.pair?.b)
        }
    }

    /// - Parameter account: The user who may not answer the task, or 0 for none.
    func insertTask(
        for chunk: ChunkID, in project: Project, at position: Int64, excluding account: Int64
    ) throws(StoreError) -> LabelingTask {
        let outcome = QuorumTally.decide(keys: [], policy: project.policy)
        let id: TaskID = try fetchOne(
            """
            INSERT INTO task (project, chunk, state, answers, leases, wanted, max_answers, position, barred)
            VALUES ($1, $2, 'open', 0, 0, $3, $4, $5, $6) RETURNING id
            """, project.id, chunk, outcome.wanted, project.policy.max, position, account)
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
        let wanted = QuorumTally.decide(keys: [], policy: project.policy).wanted
        let rows = tasks.map { chunk, position, item -> [SQLValue] in
            [
                project.id.sql, chunk.sql, "open".sql, 0.sql, 0.sql, wanted.sql, project.policy.max.sql, position.sql,
                barred.sql, item.sql,
            ]
        }
        try insert(
            rows, into: "task",
            ["project", "chunk", "state", "answers", "leases", "wanted", "max_answers", "position", "barred", "item"])
    }
}

extension QuorumOutcome {
    /// The number of leases that may be active at once.
    var wanted: Int {
        if case .open(let wanted) = self { wanted } else { 0 }
    }
}
