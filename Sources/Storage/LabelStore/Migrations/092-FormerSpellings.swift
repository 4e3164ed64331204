extension Schema {
    /// Adds the record of what replacing a spelling has changed.
    static func v92FormerSpellings(_ dialect: Dialect) -> [String] {
        [
            """
            CREATE TABLE former_spelling (
                task \(dialect.integer) NOT NULL REFERENCES task (id),
                task_action \(dialect.integer) NOT NULL REFERENCES task_action (id),
                table_name TEXT NOT NULL,
                row_id \(dialect.integer) NOT NULL,
                transcripts TEXT NOT NULL,
                label_decided_at \(dialect.integer) NOT NULL,
                PRIMARY KEY (task, task_action, table_name, row_id)
            )
            """
        ]
    }
}
