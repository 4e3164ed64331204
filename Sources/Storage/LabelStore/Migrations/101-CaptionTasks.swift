extension Schema {
    /// Links captions to the source whose tasks correct them, and marks the holdouts that nobody chose.
    ///
    /// Earlier releases did not record who set a holdout. A tenth without a sample is what connecting a model set.
    static func v101CaptionTasks(_ dialect: Dialect) -> [String] {
        let integer = dialect.integer
        return [
            "ALTER TABLE caption_file ADD COLUMN source \(integer) REFERENCES source (id)",
            "ALTER TABLE caption_file ADD COLUMN linked_at \(integer)",
            "CREATE INDEX caption_file_source ON caption_file (source) WHERE source IS NOT NULL",
            "ALTER TABLE project ADD COLUMN holdout_is_implied \(integer) NOT NULL DEFAULT 0",
            """
            UPDATE project SET holdout_is_implied = 1
            WHERE holdout = 0.1 AND id NOT IN (SELECT project FROM random_sample)
            AND id IN (SELECT project FROM model UNION SELECT project FROM model_run)
            """,
        ]
    }
}
