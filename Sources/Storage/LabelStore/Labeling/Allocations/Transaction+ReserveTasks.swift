internal import QuorumCore
internal import ServiceRecords

extension TaskReserving {
    /// Returns the allocations that are neither ended nor overdue: permanent ones first, then the oldest first.
    func runningAllocations(in project: ProjectID, at: Timestamp, _ lock: String = "") throws(StoreError)
        -> [Allocation]
    {
        try fetchAll(
            """
            SELECT \(Allocation.columns) FROM allocation l WHERE l.project = $1 AND \(Self.isRunning)
            ORDER BY l.permanent DESC, l.id \(lock)
            """, project, at)
    }

    /// Applies the running allocations to the tasks that were just created for a source.
    ///
    /// - Parameter ordinals: The positions of the new chunks in the source.
    func allocateNewTasks(
        of source: SourceID, ordinals: ClosedRange<Int>, in project: ProjectID, at: Timestamp
    ) throws(StoreError) {
        // The lock keeps two uploads from both filling the rest of `max_tasks`.
        for allocation in try runningAllocations(in: project, at: at, dialect.forUpdate) {
            try reserveTasks(for: allocation, in: project, among: (source, ordinals), at: at)
        }
    }

    /// Takes the tasks of sources out of the allocations for their former language, and allocates them like new ones.
    func reallocateTasks(
        of sources: [SourceID], nowIn language: String, in project: ProjectID, at: Timestamp
    ) throws(StoreError) {
        let allocations = "SELECT id FROM allocation WHERE project = $1"
        guard try exists("\(allocations) AND basis = 'language'", project) else { return }
        for source in sources {
            try run(
                """
                UPDATE task SET allocation = 0 WHERE chunk IN (SELECT id FROM chunk WHERE source = $2)
                AND +allocation IN (\(allocations) AND basis = 'language' AND LOWER(value) <> LOWER($3))
                """, project, source, language)
            try allocateNewTasks(of: source, ordinals: 0...Int.max, in: project, at: at)
        }
        // Started tasks keep their turns, so they may have joined a queue behind somebody's cursor.
        try run("DELETE FROM allocation_cursor WHERE allocation IN (\(allocations))", project)
        try run("DELETE FROM dispatch_progress WHERE project = $1", project)
    }

    /// Moves the matching tasks that are free into an allocation, up to its limit and in the order of serving.
    ///
    /// - Parameter ids: Limits it to the tasks with these IDs.
    /// - Returns: The number of tasks moved.
    @discardableResult
    func reserveTasks(
        for allocation: Allocation, in project: ProjectID,
        among chunks: (source: SourceID, ordinals: ClosedRange<Int>)? = nil, ids: ClosedRange<Int64>? = nil,
        at: Timestamp
    ) throws(StoreError) -> Int {
        let terms = allocation.terms
        var arguments: [any SQLConvertible] = [project, at, allocation.id]
        func bind(_ value: any SQLConvertible) -> String {
            arguments.append(value)
            return "$\(arguments.count)"
        }
        let holders = "SELECT l.id FROM allocation l WHERE l.project = $1 AND \(Self.isRunning)"
        // A required skill also covers gold tasks, and settled tasks in case they are reopened.
        var conditions =
            terms.isPermanent
            ? ["t.allocation NOT IN (\(holders) AND l.permanent = 1)"]
            : ["t.allocation NOT IN (\(holders))", "t.state = 'open'"]
        if let chunks {
            conditions.append("c.source = \(bind(chunks.source))")
            conditions.append(
                "c.ordinal BETWEEN \(bind(chunks.ordinals.lowerBound)) AND \(bind(chunks.ordinals.upperBound))")
        }
        if let ids {
            // The range can span any number of other projects' tasks, which the index `task_search` leaves out.
            let range = "BETWEEN \(bind(ids.lowerBound)) AND \(bind(ids.upperBound))"
            conditions.append("t.id IN (SELECT id FROM task WHERE project = $1 AND chunk <> 0 AND id \(range))")
        }
        switch terms.basis {
        case .any: break
        case .source: conditions.append("s.id = \(bind(terms.value.flatMap { SourceID($0) }))")
        case .language: conditions.append("LOWER(s.language) = LOWER(\(bind(terms.value)))")
        case .group: conditions.append("COALESCE(c.group_name, s.group_name) = \(bind(terms.value))")
        case .column: conditions.append("\(dialect.importedValue(of: bind(terms.column))) = \(bind(terms.value))")
        }
        let limit = terms.maxTasks.map { "ORDER BY t.position, t.id LIMIT \(bind(max($0 - allocation.reserved, 0)))" }
        // CROSS JOIN fixes the join order in SQLite, so that a source's tasks are found without reading the others.
        let tables =
            chunks != nil || (terms.basis == .source && ids == nil)
            ? "source s CROSS JOIN chunk c CROSS JOIN task t" : "task t CROSS JOIN chunk c CROSS JOIN source s"
        // The unary plus makes SQLite look up those IDs instead of reading an index of the project's tasks.
        let column = ids == nil ? "t.project" : "+t.project"
        let moved = try query(
            """
            UPDATE task SET allocation = $3 WHERE id IN (
                SELECT t.id FROM \(tables)
                WHERE \(column) = $1 AND c.id = t.chunk AND s.id = c.source AND \(conditions.joined(separator: " AND "))
                \(limit ?? ""))
            RETURNING id, CASE WHEN gold = 0 THEN answered_at END
            """, arguments
        ).decodeAll(TaskID.self, Timestamp?.self)
        let count = moved.count
        try tallyAnswers(to: moved.filter { $0.1.map { $0 >= allocation.createdAt } == true }.map(\.0), in: allocation)
        try run("UPDATE allocation SET reserved = reserved + $2 WHERE id = $1", allocation.id, count)
        return count
    }

    /// Counts the answers that tasks bring with them, as the triggers would have. They will subtract one that is
    /// withdrawn.
    private func tallyAnswers(to tasks: [TaskID], in allocation: Allocation) throws(StoreError) {
        _ = try query(tasks, after: [allocation.id, allocation.createdAt]) {
            """
            INSERT INTO allocation_tally (allocation, account, answers)
            SELECT CAST($1 AS BIGINT), annotator, COUNT(*) FROM annotation WHERE submitted_at >= $2 AND task IN \($0)
            GROUP BY annotator
            ON CONFLICT (allocation, account) DO UPDATE SET answers = allocation_tally.answers + excluded.answers
            """
        }
    }

    /// SQL condition: `allocation l` is neither ended nor overdue at the time `$2`.
    private static var isRunning: String { "l.ended_at IS NULL AND (l.due_at IS NULL OR l.due_at > $2)" }
}
