extension Schema {
    /// Adds the rows of a version that have a judge's verdict, and what the sample said about that judge.
    static func v99FrozenVerdicts(_ dialect: Dialect) -> [String] {
        let integer = dialect.integer
        return [
            "ALTER TABLE version_example ADD COLUMN is_verdict \(integer) NOT NULL DEFAULT 0",
            """
            CREATE TABLE version_judge (
                version \(integer) PRIMARY KEY REFERENCES version (id),
                model TEXT NOT NULL,
                problem TEXT,
                drawn \(integer) NOT NULL,
                older_labels \(integer) NOT NULL,
                flatters \(integer) NOT NULL,
                may_know_labels \(integer) NOT NULL
            )
            """,
            """
            CREATE TABLE version_judge_sample (
                version \(integer) NOT NULL REFERENCES version (id),
                ordinal \(integer) NOT NULL,
                task \(integer) REFERENCES task (id),
                unit \(integer) NOT NULL,
                verdict TEXT,
                label TEXT,
                is_correct \(integer),
                is_revised \(integer) NOT NULL,
                PRIMARY KEY (version, ordinal)
            )
            """,
            "CREATE INDEX version_judge_sample_task ON version_judge_sample (task)",
            """
            CREATE TABLE version_judge_tally (
                version \(integer) NOT NULL REFERENCES version (id),
                ordinal \(integer) NOT NULL,
                kind TEXT NOT NULL,
                verdict TEXT,
                label TEXT,
                is_correct \(integer),
                tasks \(integer) NOT NULL,
                PRIMARY KEY (version, ordinal)
            )
            """,
        ]
    }
}
