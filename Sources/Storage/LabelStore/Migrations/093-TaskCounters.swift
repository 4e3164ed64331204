extension Schema {
    /// Records the last task number that each project has given, which an erasure does not lower.
    ///
    /// The numbers of tasks that were erased earlier are not known, but each such task has used one.
    static func v93TaskCounters(_ dialect: Dialect) -> [String] {
        [
            """
            CREATE TABLE task_counter (
                project \(dialect.integer) PRIMARY KEY REFERENCES project (id),
                last_number \(dialect.integer) NOT NULL CHECK (last_number >= 0)
            )
            """,
            """
            INSERT INTO task_counter (project, last_number)
            SELECT n.project, MAX(n.number) FROM (
                SELECT project, MAX(number) AS number FROM task GROUP BY project
                UNION ALL
                SELECT p.id, (SELECT COUNT(*) FROM task t WHERE t.project = p.id)
                    + (SELECT COALESCE(SUM(e.chunks), 0) FROM erasure e WHERE e.project = p.id)
                FROM project p WHERE p.purge_stage IS NULL) n
            GROUP BY n.project
            """,
        ]
    }
}
