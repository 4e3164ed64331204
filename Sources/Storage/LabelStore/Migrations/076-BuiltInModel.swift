extension Schema {
    /// Adds the state of the built-in classifier, its learning curve and the embeddings that it reuses.
    static func v76BuiltInModel(_ dialect: Dialect) -> [String] {
        let (integer, real) = (dialect.integer, dialect.real)
        return [
            """
            CREATE TABLE classifier (
                project \(integer) PRIMARY KEY REFERENCES project (id),
                features TEXT NOT NULL CHECK (features IN ('words', 'embeddings')),
                is_active \(integer) NOT NULL CHECK (is_active IN (0, 1)),
                is_requested \(integer) NOT NULL CHECK (is_requested IN (0, 1)),
                attempt \(integer) NOT NULL DEFAULT 0,
                leased_until \(integer),
                seen_labels \(integer) NOT NULL DEFAULT 0,
                seen_sample \(integer) NOT NULL DEFAULT 0,
                failure TEXT,
                version \(integer),
                sample_revision \(integer),
                inputs TEXT,
                trained_at \(integer)
            )
            """,
            """
            CREATE TABLE classifier_curve (
                project \(integer) NOT NULL REFERENCES project (id),
                labels \(integer) NOT NULL,
                compared \(integer) NOT NULL,
                matched \(integer) NOT NULL,
                low \(real) NOT NULL,
                high \(real) NOT NULL,
                PRIMARY KEY (project, labels)
            )
            """,
            """
            CREATE TABLE task_vector (
                task \(integer) PRIMARY KEY REFERENCES task (id) ON DELETE CASCADE,
                stamp TEXT NOT NULL,
                vector TEXT NOT NULL
            )
            """,
        ]
    }
}
