extension Schema {
    /// Adds the problems of a version's report that a manager has accepted.
    static func v84AcceptedProblems(_ dialect: Dialect) -> [String] {
        [
            """
            CREATE TABLE accepted_problem (
                id \(dialect.identity),
                version \(dialect.integer) NOT NULL REFERENCES version (id),
                problem TEXT NOT NULL,
                summary TEXT NOT NULL,
                entries TEXT NOT NULL,
                reason TEXT NOT NULL,
                created_by \(dialect.integer) NOT NULL REFERENCES account (id),
                created_at \(dialect.integer) NOT NULL,
                withdrawn_at \(dialect.integer)
            )
            """,
            "CREATE INDEX accepted_problem_version ON accepted_problem (version, id)",
        ]
    }
}
