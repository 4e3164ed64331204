extension Schema {
    /// Adds the jobs that train a speech model and that caption a file.
    static func v87Training(_ db: any Connection) throws(StoreError) {
        try replaceConstraint(
            "CHECK (kind IN ('chunk', 'measure', 'export'))", named: "job_kind_check", of: "job",
            by: "CHECK (kind IN ('chunk', 'measure', 'export', 'train', 'caption'))", db)
        try replaceConstraint(
            "CHECK ((kind <> 'chunk') = (version IS NOT NULL))", named: "job_check1", of: "job",
            by: "CHECK ((kind IN ('chunk', 'caption')) = (version IS NULL))", db)
        try replaceConstraint(
            "CHECK (kind IN ('blob', 'media', 'manifests', 'result'))", named: "erasure_file_kind_check",
            of: "erasure_file", by: "CHECK (kind IN ('blob', 'media', 'manifests', 'result', 'model'))", db)
        let dialect = db.dialect
        try db.run(
            """
            CREATE TABLE training (
                job \(dialect.integer) PRIMARY KEY REFERENCES job (id),
                base_model TEXT NOT NULL,
                epochs \(dialect.integer) NOT NULL CHECK (epochs > 0),
                max_steps \(dialect.integer) CHECK (max_steps > 0),
                learning_rate \(dialect.real) NOT NULL CHECK (learning_rate >= 0),
                train_clips \(dialect.integer) NOT NULL,
                train_seconds \(dialect.real) NOT NULL,
                test_clips \(dialect.integer) NOT NULL,
                test_seconds \(dialect.real) NOT NULL,
                estimated_seconds \(dialect.integer) NOT NULL,
                megabytes \(dialect.integer),
                result TEXT,
                result_without_quotes TEXT,
                removed TEXT CHECK (removed IN ('deleted', 'erased'))
            )
            """)
        try db.run(
            """
            CREATE TABLE caption_file (
                job \(dialect.integer) PRIMARY KEY REFERENCES job (id),
                uploader \(dialect.integer) NOT NULL REFERENCES account (id),
                filename TEXT NOT NULL,
                sha256 TEXT,
                model TEXT NOT NULL,
                language TEXT,
                detected_language TEXT,
                cue_count \(dialect.integer),
                cues TEXT
            )
            """)
        try db.run("CREATE INDEX caption_file_sha256 ON caption_file (sha256) WHERE sha256 IS NOT NULL")
    }
}
