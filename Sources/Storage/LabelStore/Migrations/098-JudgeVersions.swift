extension Schema {
    /// Adds the versions of a judge's instructions, the reasons for its verdicts, and the tasks that a run covers.
    ///
    /// A judge that is already connected goes on without reasons, which would raise its cost.
    static func v98JudgeVersions(_ dialect: Dialect) -> [String] {
        let integer = dialect.integer
        return [
            """
            CREATE TABLE judge_version (
                id \(dialect.identity),
                project \(integer) NOT NULL REFERENCES project (id),
                judge TEXT NOT NULL,
                number \(integer) NOT NULL CHECK (number > 0),
                model TEXT NOT NULL,
                prompt TEXT,
                guidelines TEXT NOT NULL,
                instructions TEXT NOT NULL,
                fields TEXT NOT NULL,
                created_at \(integer) NOT NULL,
                UNIQUE (project, model)
            )
            """,
            "ALTER TABLE prediction ADD COLUMN reason TEXT",
            "ALTER TABLE model ADD COLUMN reasons \(integer) NOT NULL DEFAULT 0 CHECK (reasons IN (0, 1))",
            """
            ALTER TABLE model_run ADD COLUMN scope TEXT NOT NULL DEFAULT 'waiting' \
            CHECK (scope IN ('waiting', 'labeled', 'all'))
            """,
            "ALTER TABLE model_run ADD COLUMN first_model TEXT",
            "UPDATE model_run SET first_model = model",
            "ALTER TABLE random_sample ADD COLUMN deleted_excused \(integer) NOT NULL DEFAULT 0",
            "ALTER TABLE project ADD COLUMN prefill_is_implied \(integer) NOT NULL DEFAULT 0",
            """
            CREATE INDEX audit_event_sample ON audit_event (subject) \
            WHERE action = 'sample.drawn' OR action = 'sample.removed'
            """,
        ]
    }
}
