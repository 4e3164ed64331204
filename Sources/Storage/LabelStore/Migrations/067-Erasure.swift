extension Schema {
    /// Lets erasure reach waiting transcripts, and retention the files in fields.
    ///
    /// Retention used to spare those files, so existing projects go on sparing them until a manager confirms. Waiting
    /// transcripts are read again, which lists their speakers.
    static func v67Erasure(_ dialect: Dialect) -> [String] {
        let isWaiting = "state = 'ready' AND waits_for = 'recording' AND media_erased_at IS NULL"
        return [
            """
            CREATE TABLE companion_speaker (
                source \(dialect.integer) NOT NULL REFERENCES source (id) ON DELETE CASCADE,
                name TEXT NOT NULL,
                PRIMARY KEY (source, name)
            )
            """,
            """
            INSERT INTO job (project, kind, source, state, created_at)
            SELECT project, 'chunk', id, 'queued', created_at FROM source WHERE \(isWaiting) ORDER BY id
            """,
            "UPDATE source SET state = 'queued' WHERE \(isWaiting)",
            "ALTER TABLE chunk ADD COLUMN files_erased \(dialect.integer) NOT NULL DEFAULT 0",
            "ALTER TABLE project ADD COLUMN spares_field_files \(dialect.integer) NOT NULL DEFAULT 0",
            "UPDATE project SET spares_field_files = 1 WHERE form IS NOT NULL",
        ]
    }
}
