extension Schema {
    /// Lets one invitation bring several people, who then wait for approval.
    static func v72TeamLinks(_ dialect: Dialect) -> [String] {
        [
            "ALTER TABLE invitation ADD COLUMN uses_left \(dialect.integer)",
            """
            CREATE TABLE join_request (
                project \(dialect.integer) NOT NULL REFERENCES project (id),
                account \(dialect.integer) NOT NULL REFERENCES account (id),
                created_at \(dialect.integer) NOT NULL,
                PRIMARY KEY (project, account)
            )
            """,
            "CREATE INDEX join_request_account ON join_request (account)",
        ]
    }
}
