internal import QuorumCore
internal import ServiceRecords

extension SourceStore {
    /// Makes a restored database skip the task numbers that the original has given since the backup. Projects are matched
    /// by their ID and time of creation.
    package func continueTaskNumbers(of original: OriginalDatabase) async throws(StoreError) {
        try await write { (db) throws(StoreError) in
            for counter in original.taskCounters {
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

struct TaskCounter: RowRecord, Sendable {
    /// The schemas that added `task.number` and `task_counter`.
    private static let numbersSchema = 86
    private static let countersSchema = 93

    /// Columns of `project p` and `task_counter n`.
    static let columns: ColumnList = "p.id, p.created_at, n.last_number"

    let project: ProjectID
    let projectCreatedAt: Timestamp
    let lastNumber: Int

    static func all(in db: any Connection, ofSchema schema: Int) throws(StoreError) -> [TaskCounter] {
        guard schema >= numbersSchema else { return [] }
        let numbers =
            schema >= countersSchema
            ? "task_counter" : "(SELECT project, MAX(number) AS last_number FROM task GROUP BY project)"
        return try db.fetchAll("SELECT \(columns) FROM \(numbers) n JOIN project p ON p.id = n.project")
    }

    init(row: inout Row) throws(StoreError) {
        project = try row.next()
        projectCreatedAt = try row.next()
        lastNumber = try row.next()
    }
}
