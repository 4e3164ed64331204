extension Schema {
    /// Spells out the `IN` lists that constrain the busiest tables.
    ///
    /// For a list of three or more values in a constraint, SQLite builds a temporary table at every row, which took a
    /// quarter of its time in an import. The meaning stays the same, so only the stored definition has to change, in the
    /// way that https://www.sqlite.org/lang_altertable.html#otheralter describes.
    static func v90CheapChecks(_ db: any Connection) throws(StoreError) {
        guard db.dialect.isSQLite else { return }
        let lists = [
            ("chunk", "cut", ["'pause'", "'forced'", "'end'"]),
            ("task", "state", ["'open'", "'settled'", "'contested'"]),
            ("assignment", "state", ["'live'", "'answered'", "'skipped'", "'expired'"]),
        ]
        let version: Int = try db.fetchOne("PRAGMA schema_version")
        _ = try db.queryOnce("PRAGMA writable_schema = ON", [])
        defer { _ = try? db.queryOnce("PRAGMA writable_schema = OFF", []) }
        for (table, column, values) in lists {
            let list = "CHECK (\(column) IN (\(values.joined(separator: ", "))))"
            let comparisons = "CHECK (\(values.map { "\(column) = \($0)" }.joined(separator: " OR ")))"
            _ = try db.queryOnce(
                "UPDATE sqlite_master SET sql = replace(sql, $2, $3) WHERE type = 'table' AND name = $1",
                [table, list, comparisons])
        }
        _ = try db.queryOnce("PRAGMA schema_version = \(version + 1)", [])
    }
}
