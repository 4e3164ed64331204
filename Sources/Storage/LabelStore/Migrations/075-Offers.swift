extension Schema {
    /// Adds the offers to accept predictions within an error budget, and the looks at the sample that they have used.
    static func v75Offers(_ dialect: Dialect) -> [String] {
        let (integer, real) = (dialect.integer, dialect.real)
        return [
            """
            CREATE TABLE sample_look (
                project \(integer) NOT NULL REFERENCES project (id),
                number \(integer) NOT NULL CHECK (number > 0),
                evidence TEXT NOT NULL,
                PRIMARY KEY (project, number)
            )
            """,
            """
            CREATE TABLE offer (
                id \(dialect.identity),
                project \(integer) NOT NULL REFERENCES project (id),
                model TEXT NOT NULL,
                budget \(real) NOT NULL CHECK (budget > 0 AND budget < 1),
                look \(integer) NOT NULL,
                project_tasks \(integer) NOT NULL,
                sample_size \(integer) NOT NULL,
                is_declared \(integer) NOT NULL CHECK (is_declared IN (0, 1)),
                threshold \(real) CHECK (threshold >= 0 AND threshold <= 1),
                group_limit \(integer) CHECK (group_limit > 0),
                first_prediction \(integer) NOT NULL,
                last_prediction \(integer) NOT NULL,
                max_errors \(integer) NOT NULL,
                stamp TEXT NOT NULL,
                created_at \(integer) NOT NULL
            )
            """,
            "CREATE INDEX offer_project ON offer (project, id)",
            """
            CREATE TABLE offer_label (
                offer \(integer) NOT NULL REFERENCES offer (id),
                label TEXT NOT NULL,
                tasks \(integer) NOT NULL,
                compared \(integer) NOT NULL,
                wrong \(integer) NOT NULL,
                PRIMARY KEY (offer, label)
            )
            """,
            "ALTER TABLE acceptance ADD COLUMN offer \(integer) REFERENCES offer (id)",
        ]
    }
}
