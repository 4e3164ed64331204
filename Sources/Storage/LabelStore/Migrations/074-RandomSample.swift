extension Schema {
    /// Adds the random sample, and the operations that draw it and reorder tasks.
    static func v74RandomSample(_ dialect: Dialect) -> [String] {
        let integer = dialect.integer
        let operationColumns = "project, kind, subject, speaker, source, last_task"
        return [
            """
            CREATE TABLE random_sample (
                project \(integer) PRIMARY KEY REFERENCES project (id),
                share \(dialect.real) NOT NULL CHECK (share >= 0 AND share <= 1),
                unit TEXT NOT NULL CHECK (unit IN ('group', 'task')),
                comes_first \(integer) NOT NULL CHECK (comes_first IN (0, 1)),
                draw \(integer) NOT NULL DEFAULT 0,
                revision \(integer) NOT NULL DEFAULT 0
            )
            """,
            "ALTER TABLE task ADD COLUMN sample \(integer) NOT NULL DEFAULT 0",
            "CREATE INDEX task_sampled ON task (project, id) WHERE sample = 1",
            "CREATE INDEX task_excluded ON task (project, id) WHERE sample = 2",
            "ALTER TABLE project ADD COLUMN was_ordered_by_model \(integer) NOT NULL DEFAULT 0",
            """
            UPDATE project SET was_ordered_by_model = 1
            WHERE id IN (SELECT id FROM version_project WHERE task_order IN ('entropy', 'margin'))
            """,
            "ALTER TABLE version ADD COLUMN test_origin TEXT CHECK (test_origin IN ('any', 'sample', 'chosen'))",
            // SQLite cannot change a constraint.
            "CREATE TABLE earlier_operation AS SELECT id, \(operationColumns) FROM operation",
            "DROP TABLE operation",
            """
            CREATE TABLE operation (
                id \(dialect.identity),
                project \(integer) NOT NULL REFERENCES project (id),
                kind TEXT NOT NULL CHECK (kind IN ('action', 'relabeling', 'copy', 'erasure', 'sampling', 'ordering')),
                subject \(integer) NOT NULL,
                speaker TEXT,
                source \(integer),
                last_task \(integer) NOT NULL DEFAULT 0
            )
            """,
            "INSERT INTO operation (\(operationColumns)) SELECT \(operationColumns) FROM earlier_operation ORDER BY id",
            "DROP TABLE earlier_operation",
            "CREATE INDEX operation_project ON operation (project, kind)",
        ]
    }
}
