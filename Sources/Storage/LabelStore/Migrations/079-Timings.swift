extension Schema {
    /// Keeps the times that models and imported files give for words and captions.
    static func v79Timings(_ dialect: Dialect) -> [String] {
        [
            """
            CREATE TABLE chunk_timing (
                id \(dialect.identity),
                chunk \(dialect.integer) NOT NULL REFERENCES chunk (id) ON DELETE CASCADE,
                origin TEXT NOT NULL CHECK (origin IN ('file', 'model')),
                parts TEXT NOT NULL
            )
            """,
            "CREATE INDEX chunk_timing_chunk ON chunk_timing (chunk)",
        ]
    }
}
