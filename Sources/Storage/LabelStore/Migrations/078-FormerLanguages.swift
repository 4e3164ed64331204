extension Schema {
    /// Keeps the language that a source had in the versions up to `last_version`, once it is given another.
    static func v78FormerLanguages(_ dialect: Dialect) -> [String] {
        [
            """
            CREATE TABLE former_language (
                source \(dialect.integer) NOT NULL REFERENCES source (id) ON DELETE CASCADE,
                last_version \(dialect.integer) NOT NULL,
                language TEXT,
                PRIMARY KEY (source, last_version)
            )
            """
        ]
    }
}
