package import QuorumCore
package import ServiceRecords

/// The cut between two adjacent audio chunks.
package struct Cut: Sendable {
    package let before: ChunkTask
    package let after: ChunkTask

    package init(before: ChunkTask, after: ChunkTask) {
        self.before = before
        self.after = after
    }
}

/// The user who moves a cut.
package struct CutMover: Sendable {
    package let id: UserID
    /// An expert may void other people's work, and an annotator only their own.
    package let isExpert: Bool

    package init(id: UserID, isExpert: Bool) {
        self.id = id
        self.isExpert = isExpert
    }
}

/// Why a cut must stay where it is.
package enum CutObstacle: Sendable {
    /// A gold answer is right only for the audio that it was written for.
    case gold
    /// The new task would bring back the audio.
    case discarded
    /// Private audio would pass to the other task.
    case withheld
    /// A spot check has confirmed or corrected a label.
    case checked
    /// An annotator may not answer one of the tasks, or would void other people's work.
    case needsExpert
}

extension SourceStore {
    /// What keeps the user from moving the cut now. `move` checks again, so this only saves writing files in vain.
    package func obstacle(toMoving cut: Cut, _ mover: CutMover, at: Timestamp) async throws(StoreError) -> CutObstacle?
    {
        try await read { (db) throws(StoreError) in try db.obstacle(toMoving: cut, mover, at: at) }
    }

    /// Replaces the chunks on both sides of a cut, and gives each new chunk an open task.
    ///
    /// The old tasks are discarded for good: their leases end and their labels are deleted. Their chunks, answers and
    /// decisions stay, because frozen versions refer to them.
    ///
    /// - Returns: The new tasks in time order, or nil if the user may not move the cut.
    /// - Throws: `.conflict` if either chunk has been replaced or erased in the meantime.
    package func move(
        _ cut: Cut, to spans: (before: AudioSpan, after: AudioSpan), by mover: CutMover,
        dividing divide: CaptionDivision? = nil, at: Timestamp
    ) async throws(StoreError) -> [TaskID]? {
        try await write { (db) throws(StoreError) in
            // Lock order: project, source, tasks. The source's lock serialises moves and the ordinals that they take.
            let source = cut.before.chunk.source
            let project = try db.lockProjectSettings(db.source(source).project)
            _ = try db.first("SELECT 1 FROM source WHERE id = $1 \(db.dialect.forUpdate)", source)
            let oldTasks = try db.lockTasks([cut.before.task, cut.after.task])
            for task in oldTasks.keys {
                let context = try db.context(of: task)
                if context.current.isReplaced || context.isMediaErased { throw StoreError.chunkReplaced }
            }
            guard try db.obstacle(toMoving: cut, mover, at: at) == nil else { return nil }
            let newTasks = [
                try db.replace(cut.before, with: spans.before, in: project, at: at),
                try db.replace(cut.after, with: spans.after, in: project, at: at),
            ]
            for (task, span) in zip(newTasks, [spans.before, spans.after]) {
                try db.inheritTimings(of: [cut.before.chunk.id, cut.after.chunk.id], for: task, span)
            }
            try db.addCaptionDrafts(to: newTasks, of: source, in: project, dividing: divide, at: at)
            db.audit(
                "cut.moved", "source \(source)",
                detail: "tasks \(cut.before.task) \(cut.after.task) replaced by \(newTasks[0]) \(newTasks[1]) "
                    + "at sample \(spans.after.startSample)", by: mover.id, at: at)
            try db.decide(oldTasks.values, in: project, by: mover.id, detail: "cut moved", at: at)
            return newTasks
        }
    }
}

extension StoreError {
    package static var chunkReplaced: StoreError {
        StoreError(.conflict, "Somebody has moved a cut of these chunks in the meantime; go on with the next task.")
    }
}

extension LabelingTask {
    /// SQL that selects the tasks of project `$1` whose chunks were replaced. It reads only replaced chunks.
    static let replaced = """
        SELECT x.id FROM chunk y CROSS JOIN task x WHERE y.replaced_at IS NOT NULL AND x.chunk = y.id AND x.project = $1
        """
}

extension TaskDeciding {
    /// Returns the tasks whose chunks were replaced. Nothing reopens or settles them.
    func replacedTasks(among tasks: [TaskID]) throws(StoreError) -> [TaskID] {
        try query(tasks) {
            "SELECT t.id FROM task t JOIN chunk c ON c.id = t.chunk WHERE t.id IN \($0) AND c.replaced_at IS NOT NULL"
        }.decodeAll()
    }
}

extension SourceStore.Transaction {
    fileprivate func obstacle(toMoving cut: Cut, _ mover: CutMover, at: Timestamp) throws(StoreError) -> CutObstacle? {
        let before = cut.before.task
        let after = cut.after.task
        let tasks: [LockedTask] = try fetchAll(
            "SELECT \(LockedTask.columns) FROM task t WHERE t.id IN ($1, $2)", before, after)
        if tasks.contains(where: \.isGold) { return .gold }
        if tasks.contains(where: { $0.state == .discarded }) { return .discarded }
        if try exists("SELECT 1 FROM spot_check WHERE task IN ($1, $2) AND checked_at IS NOT NULL", before, after) {
            return .checked
        }
        for task in tasks where try isWithheld(task.id) { return .withheld }
        if mover.isExpert { return nil }
        for task in tasks {
            let annotator = try annotator(mover.id, in: task.project)
            if try obstacle(to: task, for: annotator, isHeld: true, at: at) != nil { return .needsExpert }
        }
        // Imported predictions would be lost, but a connected model can write its own again, and captions are divided anew.
        let othersWork = try first(
            """
            SELECT 1 FROM task t WHERE t.id IN ($1, $2) AND (
                EXISTS (SELECT 1 FROM annotation a WHERE a.task = t.id AND a.annotator <> $3)
                OR EXISTS (SELECT 1 FROM assignment a
                           WHERE a.task = t.id AND a.annotator <> $3 AND a.state = 'live' AND a.expires_at > $4)
                OR EXISTS (SELECT 1 FROM adjudication o WHERE o.task = t.id)
                OR EXISTS (SELECT 1 FROM prediction p WHERE p.task = t.id
                           AND NOT EXISTS (SELECT 1 FROM model_task m WHERE m.task = t.id AND m.model = p.model)
                           AND NOT EXISTS (SELECT 1 FROM caption_file f WHERE f.source = $5 AND f.model = p.model))
                OR EXISTS (SELECT 1 FROM acceptance_task x WHERE x.task = t.id AND x.outcome = 'accepted')
                OR EXISTS (SELECT 1 FROM version_example e WHERE e.task = t.id))
            """, before, after, mover.id, at, cut.before.chunk.source)
        return othersWork == nil ? nil : .needsExpert
    }

    /// Adds a chunk and a task that take over from the old ones. The caller must then decide the old task.
    fileprivate func replace(
        _ old: ChunkTask, with span: AudioSpan, in project: Project, at: Timestamp
    ) throws(StoreError) -> TaskID {
        let source = old.chunk.source
        let ordinal: Int = try fetchOne("SELECT MAX(ordinal) + 1 FROM chunk WHERE source = $1", source)
        // The item's ID stays with the old task, because frozen versions may have it.
        let details = try ClipDetails(
            speaker: old.audio?.speaker, group: fetchOne("SELECT group_name FROM chunk WHERE id = $1", old.chunk.id),
            metadata: old.audio?.metadata)
        let chunk = try insert(NewChunk(.audio(span), details), of: source, ordinal: ordinal)
        try run("UPDATE chunk SET original_ordinal = $2 WHERE id = $1", chunk, old.position)
        try run(
            "INSERT INTO chunk_speaker SELECT CAST($2 AS BIGINT), name FROM chunk_speaker WHERE chunk = $1",
            old.chunk.id, chunk)
        try run("UPDATE chunk SET replaced_at = $2 WHERE id = $1", old.chunk.id, at)
        let (barred, allocation) = try one("SELECT barred, allocation FROM task WHERE id = $1", old.task).decode(
            Int64.self, Int64.self)
        let position = project.dispatch.position(source: source.value, ordinal: old.position)
        let number = try takeTaskNumbers(1, in: project.id)
        let task = try insertTask(for: chunk, number: number, in: project, at: position, excluding: barred).id
        try run("UPDATE task SET allocation = $2 WHERE id = $1", task, allocation)
        try queuePredictions(of: source, ordinals: ordinal...ordinal, in: project.id, at: at)
        // Whoever saw the old answers would not answer independently, because most of the audio is the same.
        try run(
            """
            INSERT INTO answer_reader (account, task, questions)
            SELECT account, CAST($2 AS BIGINT), MAX(questions) | 1 FROM (
                SELECT account, questions FROM answer_reader WHERE task = $1
                UNION SELECT r.account, e.questions FROM version_example e
                    JOIN version_reader r ON r.version = e.version WHERE e.task = $1) seen
            GROUP BY account
            """, old.task, task)
        try run("UPDATE flag SET task = $2 WHERE task = $1 AND reason <> 'cut'", old.task, task)
        try run("UPDATE flag SET resolved_at = $2 WHERE task = $1 AND resolved_at IS NULL", old.task, at)
        return task
    }
}
