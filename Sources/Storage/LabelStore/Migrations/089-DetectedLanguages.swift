extension Schema {
    /// The language that a model heard in a recording, the last prediction from before its language was corrected, and
    /// the number of tasks that a run did not send for lack of speech.
    static func v89DetectedLanguages(_ dialect: Dialect) -> [String] {
        [
            "ALTER TABLE source ADD COLUMN detected_language TEXT",
            "ALTER TABLE source ADD COLUMN last_outdated_prediction \(dialect.integer) NOT NULL DEFAULT 0",
            """
            CREATE INDEX source_other_language ON source (project, language, detected_language)
            WHERE detected_language <> language
            """,
            "ALTER TABLE model_run ADD COLUMN silent \(dialect.integer) NOT NULL DEFAULT 0",
        ]
    }
}
