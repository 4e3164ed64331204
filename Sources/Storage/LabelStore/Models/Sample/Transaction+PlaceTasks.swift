internal import QuorumCore
internal import ServiceRecords

/// The number of tasks that an operation places per transaction. Each may change another page of an index.
/// How tasks get their standing in the sample. It is the subject of a `sampling` operation.
enum SampleDrawing: Int64 {
    /// The share or the unit has changed. What has happened to tasks since the first draw must not decide.
    case changed
    /// The sample or the tasks are new.
    case first
}

/// What decides whether a task is in the sample, and its place in the order of serving.
private struct PlacedTask: RowRecord {
    let id: TaskID
    let standing: RandomSample.Standing
    let position: Int64
    let isStarted: Bool
    let isTouched: Bool
    let isAvailable: Bool
    let group: String
    let source: Int64
    let ordinal: Int
    let uncertainty: PredictionUncertainty?

    /// Columns of `task t`, `chunk c`, `source s` and `prediction p`.
    static let columns: ColumnList = """
        t.id, t.sample, t.position, t.turn, (CASE WHEN \(RandomSample.isTouched) THEN 1 ELSE 0 END), \
        (CASE WHEN \(RandomSample.isAvailable) THEN 1 ELSE 0 END), \
        \(SettledTasks.group), c.source, \(Chunk.position), \(PredictionUncertainty.columns)
        """

    init(row: inout Row) throws(StoreError) {
        id = try row.next()
        standing = try RandomSample.Standing(rawValue: row.next()) ?? .notDrawn
        position = try row.next()
        isStarted = try row.next(Int64?.self) != nil
        isTouched = try row.next()
        isAvailable = try row.next()
        group = try row.next()
        source = try row.next()
        ordinal = try row.next()
        uncertainty = try row.next()
    }

    func isExcluded(from drawing: SampleDrawing) -> Bool {
        (drawing == .first || standing == .excluded) && !isAvailable
            || (drawing == .first || standing != .drawn) && isTouched
    }

    /// Its position if it is not in the sample.
    func position(under dispatch: DispatchPolicy, hasSample: Bool) -> Int64 {
        uncertainty.flatMap { dispatch.position($0) }
            ?? dispatch.position(source: source, ordinal: ordinal, shufflesUnpredicted: hasSample)
    }
}

extension ProjectStore {
    /// Places the next batch of tasks, after the sample or the order has changed.
    func placeNextTasks(of operation: ProjectOperation) async throws(StoreError) {
        try await changeNextTasks(of: operation) { (db, project, ids) throws(StoreError) in
            let drawing = operation.kind == .sampling ? SampleDrawing(rawValue: operation.subject) : nil
            if drawing == .first, try db.exists("SELECT 1 FROM operation WHERE id = $1 AND last_task = 0", operation.id)
            {
                try db.run(
                    """
                    UPDATE random_sample
                    SET deleted_drawn = 0, deleted_drawn_units = 0, deleted_units = 0, deleted_excused = 0,
                        is_draw_known = 1
                    WHERE project = $1
                    """, project.id)
            }
            try db.place(ids, in: project, drawing: drawing)
        }
    }
}

extension SampleReading {
    /// A page of all of a project's tasks. The condition on `chunk` selects the index `task_search`.
    func taskIDs(in project: ProjectID, after: TaskID, limit: Int) throws(StoreError) -> [TaskID] {
        try fetchAll(
            "SELECT id FROM task WHERE project = $1 AND id > $2 AND chunk <> 0 ORDER BY id LIMIT $3", project, after,
            limit)
    }
}

extension TaskInserting {
    /// Lets the new tasks of some chunks join the project's sample, and asks the built-in model for their predictions.
    func drawNewTasks(of chunks: [ChunkID], in project: Project) throws(StoreError) {
        guard try randomSample(of: project.id) != nil else { return }
        let ids = try query(chunks) { "SELECT id FROM task WHERE chunk IN \($0)" }.decodeAll(TaskID.self)
        try place(ids, in: project, drawing: .first)
        try run("UPDATE classifier SET is_requested = 1 WHERE project = $1 AND is_requested = 0", project.id)
    }

    /// Keeps tasks out of the sample that this transaction has created as gold, and that no model could ever label.
    func excludeFromSample(_ tasks: [TaskID], in project: ProjectID) throws(StoreError) {
        guard !tasks.isEmpty, try randomSample(of: project) != nil else { return }
        _ = try query(tasks) { "UPDATE task SET sample = \(RandomSample.Standing.excluded.rawValue) WHERE id IN \($0)" }
    }

    /// - Parameter drawing: nil to leave the sample as it is.
    fileprivate func place(_ ids: [TaskID], in project: Project, drawing: SampleDrawing?) throws(StoreError) {
        let sample = try randomSample(of: project.id)
        // On PostgreSQL, this keeps a task from being served with its prediction while it is drawn.
        _ = try query(dialect.hasSingleWriter ? [] : ids.sorted()) {
            "SELECT 1 FROM task WHERE id IN \($0) ORDER BY id \(dialect.forUpdate)"
        }
        let tasks = try query(ids) {
            """
            SELECT \(PlacedTask.columns) FROM task t JOIN chunk c ON c.id = t.chunk JOIN source s ON s.id = c.source
            LEFT JOIN prediction p ON p.id = (
                SELECT MAX(q.id) FROM prediction q WHERE q.task = t.id AND q.entropy IS NOT NULL)
            WHERE t.id IN \($0)
            """
        }.decodeAll(PlacedTask.self)
        var standings = [(TaskID, Int64)]()
        var positions = [(TaskID, Int64)]()
        for task in tasks {
            var standing = task.standing
            var position = task.position
            if let drawing {
                let drawn = sample?.position(of: task.id, group: task.group)
                standing =
                    sample != nil && task.isExcluded(from: drawing) ? .excluded : drawn == nil ? .notDrawn : .drawn
                if standing == .drawn, let drawn { position = drawn }
            }
            if standing != .drawn, !task.isStarted {
                position = task.position(under: project.dispatch, hasSample: sample != nil)
            }
            if standing != task.standing { standings.append((task.id, Int64(standing.rawValue))) }
            if position != task.position { positions.append((task.id, position)) }
        }
        try update("task", set: "sample", to: standings)
        try update("task", set: "position", to: positions)
    }
}
