extension Schema {
    /// Records who speaks in a chunk with several voices, and which copies lack the private parts of their file.
    static func v70Voices(_ dialect: Dialect) -> [String] {
        [
            """
            CREATE TABLE chunk_speaker (
                chunk \(dialect.integer) NOT NULL REFERENCES chunk (id) ON DELETE CASCADE,
                name TEXT NOT NULL,
                PRIMARY KEY (chunk, name)
            )
            """,
            "ALTER TABLE source ADD COLUMN omits_private \(dialect.integer) NOT NULL DEFAULT 0",
        ]
    }
}
