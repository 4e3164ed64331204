extension Schema {
    /// Numbers the tasks of each project from 1, in the order of their IDs.
    static func v86TaskNumbers(_ dialect: Dialect) -> [String] {
        [
            "ALTER TABLE task ADD COLUMN number \(dialect.integer) NOT NULL DEFAULT 0",
            """
            UPDATE task SET number = n.number
            FROM (SELECT id, ROW_NUMBER() OVER (PARTITION BY project ORDER BY id) AS number FROM task) n
            WHERE n.id = task.id
            """,
        ]
    }
}
