internal import QuorumCore

extension SourceStore {
    /// The schemas that added `task.number` and `task_counter`.
    private static let numbersSchema = 86
    private static let countersSchema = 93

    /// Makes a restored database skip the task numbers that the original has given since the backup.
    ///
    /// - Parameter original: A database of any schema. Its projects are matched by their ID and time of creation.
    package func continueTaskNumbers(of original: StoreLocation) async throws(StoreError) {
        let counters = try await original.readIfPresent { (db) throws(StoreError) -> [TaskCounter] in
            let schema = try Schema.version(db)
            guard schema >= Self.numbersSchema else { return [] }
            let numbers =
                schema >= Self.countersSchema
                ? "task_counter" : "(SELECT project, MAX(number) AS last_number FROM task GROUP BY project)"
            return try db.fetchAll("SELECT \(TaskCounter.columns) FROM \(numbers) n JOIN project p ON p.id = n.project")
        }
        try await write { (db) throws(StoreError) in
            for counter in counters ?? [] {
                try db.run(
                    """
                    INSERT INTO task_counter (project, last_number)
                    SELECT id, CAST($3 AS BIGINT) FROM project WHERE id = $1 AND created_at = $2 AND purge_stage IS NULL
                    ON CONFLICT (project) DO UPDATE SET last_number = excluded.last_number
                    WHERE excluded.last_number > task_counter.last_number
                    """, counter.project, counter.projectCreatedAt, counter.lastNumber)
            }
        }
    }
}

private struct TaskCounter: RowRecord, Sendable {
    /// Columns of `project p` and `task_counter n`.
    static let columns: ColumnList = "p.id, p.created_at, n.last_number"

    let project: ProjectID
    let projectCreatedAt: Timestamp
    let lastNumber: Int

    init(row: inout Row) throws(StoreError) {
        project = try row.next()
        projectCreatedAt = try row.next()
        lastNumber = try row.next()
    }
}
