extension Schema {
    /// Lists each project's unfinished operations in one order, starting with those that are under way.
    static func v66Operations(_ dialect: Dialect) -> [String] {
        [
            """
            CREATE TABLE operation (
                id \(dialect.identity),
                project \(dialect.integer) NOT NULL REFERENCES project (id),
                kind TEXT NOT NULL CHECK (kind IN ('action', 'relabeling', 'copy', 'erasure')),
                subject \(dialect.integer) NOT NULL,
                speaker TEXT,
                source \(dialect.integer),
                last_task \(dialect.integer) NOT NULL DEFAULT 0
            )
            """,
            "CREATE INDEX operation_project ON operation (project, kind)",
            """
            INSERT INTO operation (project, kind, subject)
            SELECT DISTINCT s.project, 'copy', o.project FROM source_copy k JOIN source s ON s.id = k.source
            JOIN source o ON o.id = k.original ORDER BY 1
            """,
            """
            INSERT INTO operation (project, kind, subject)
            SELECT project, 'relabeling', id FROM relabeling WHERE finished_at IS NULL ORDER BY id
            """,
            """
            INSERT INTO operation (project, kind, subject)
            SELECT project, 'action', id FROM task_action WHERE state IN ('applying', 'undoing') ORDER BY id
            """,
            "DROP INDEX task_action_unfinished",
        ]
    }
}
