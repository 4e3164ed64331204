internal import QuorumCore

extension Schema {
    /// Replaces a constraint of a table.
    ///
    /// - Parameters:
    ///   - old: As it was written in `CREATE TABLE`.
    ///   - name: What PostgreSQL has called it.
    static func replaceConstraint(
        _ old: String, named name: String, of table: String, by new: String, _ db: any Connection
    ) throws(StoreError) {
        guard db.dialect.isSQLite else {
            try db.run("ALTER TABLE \(table) DROP CONSTRAINT \(name), ADD \(new)")
            return
        }
        // SQLite has to create the table anew. The rows that refer to it are whole again before the transaction ends.
        let statements: [String] = try db.fetchAll(
            "SELECT sql FROM sqlite_master WHERE tbl_name = $1 AND sql IS NOT NULL ORDER BY type <> 'table', rowid",
            table)
        let lastID: Int64? = try db.fetchFirst("SELECT seq FROM sqlite_sequence WHERE name = $1", table)
        let rebuild = [
            "PRAGMA defer_foreign_keys = ON", "CREATE TABLE earlier_rows AS SELECT * FROM \(table)",
            "DROP TABLE \(table)",
            statements[0].replacing(old, with: new), "INSERT INTO \(table) SELECT * FROM earlier_rows",
            "DROP TABLE earlier_rows",
        ]
        for statement in rebuild + statements.dropFirst() { _ = try db.queryOnce(statement, []) }
        try db.run("DELETE FROM sqlite_sequence WHERE name = $1", table)
        if let lastID { try db.run("INSERT INTO sqlite_sequence (name, seq) VALUES ($1, $2)", table, lastID) }
    }
}
