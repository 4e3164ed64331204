extension Schema {
    /// Prepares for questions that are added to tasks that have answers.
    ///
    /// `reopened_after` is the last version that existed when a task was reopened, which reveals nothing about the new
    /// question. A decision that `is_partial` lacks such a question, so its expert may decide the task again.
    static func v65FollowUps(_ dialect: Dialect) -> [String] {
        [
            "ALTER TABLE task ADD COLUMN reopened_after \(dialect.integer) NOT NULL DEFAULT 0",
            "ALTER TABLE adjudication ADD COLUMN is_partial \(dialect.integer) NOT NULL DEFAULT 0",
            "DROP INDEX adjudication_opinion",
            """
            CREATE UNIQUE INDEX adjudication_opinion ON adjudication (task, expert)
            WHERE undone_at IS NULL AND action <> 'more_votes' AND is_correction = 0 AND is_partial = 0
            """,
        ]
    }
}
