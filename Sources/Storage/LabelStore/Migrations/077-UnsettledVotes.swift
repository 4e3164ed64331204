extension Schema {
    /// Lets a version keep the votes on the tasks that it leaves out, so that its agreement is that of the project.
    static func v77UnsettledVotes(_ dialect: Dialect) -> [String] {
        let integer = dialect.integer
        return [
            """
            CREATE TABLE version_unsettled_vote (
                version \(integer) NOT NULL REFERENCES version (id),
                task \(integer) NOT NULL REFERENCES task (id) ON DELETE CASCADE,
                annotation \(integer) NOT NULL,
                annotator \(integer) NOT NULL REFERENCES account (id),
                answer_key TEXT NOT NULL,
                PRIMARY KEY (version, annotation)
            )
            """,
            "CREATE INDEX version_unsettled_vote_task ON version_unsettled_vote (task)",
        ]
    }
}
