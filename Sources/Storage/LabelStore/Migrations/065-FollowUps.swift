extension Schema {
    /// Adds the last version that existed when a task was reopened for a new question. Having read it reveals nothing
    /// about that question.
    static func v65FollowUps(_ dialect: Dialect) -> [String] {
        ["ALTER TABLE task ADD COLUMN reopened_after \(dialect.integer) NOT NULL DEFAULT 0"]
    }
}
