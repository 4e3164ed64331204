extension Schema {
    /// Records whether a version was frozen with the vote on marks. The existing versions were not.
    static func v94VoteOnMarks(_ dialect: Dialect) -> [String] {
        ["ALTER TABLE version_project ADD COLUMN votes_on_marks \(dialect.integer) NOT NULL DEFAULT 0"]
    }
}
