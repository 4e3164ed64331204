/// The SQL fragments that differ between SQLite and PostgreSQL.
struct Dialect: Sendable {
    /// Ends an `EXISTS` subquery that must be looked up for each row. Otherwise PostgreSQL may first hash the whole
    /// table, even if the outer query needs only one row.
    static let perRow = "LIMIT 1 OFFSET 0"

    /// The column type of an auto-incrementing key whose values are never reused.
    let identity: String
    /// 64-bit integer.
    let integer: String
    /// 64-bit floating point.
    let real: String
    /// An expression that yields a random 64-bit integer for each row.
    let random: String
    /// A `SELECT` suffix that locks rows exclusively, but still lets other transactions reference them by foreign key.
    /// Like the other suffixes, it is empty on SQLite, which has a single writer.
    let forUpdate: String
    /// A `SELECT` suffix that takes a shared lock, which blocks updates.
    let forShare: String
    /// A `SELECT` suffix that blocks deletion of the rows.
    let forKeyShare: String
    /// Like `forUpdate`, but skips locked rows instead of waiting.
    let forUpdateSkippingLocked: String
    /// A statement that serialises migrations across processes.
    let lockSchema: String?
    /// A statement that serialises imports into project `$1` across processes.
    let lockImports: String?
    /// The system column that identifies a row of any table within one statement.
    let rowID: String
    /// A query for the table, column and parent table of each foreign key that refers to an `id`.
    let foreignKeys: String
}

extension Dialect {
    /// Whether only one write transaction runs at a time, which makes row locks unnecessary.
    var hasSingleWriter: Bool { forUpdate.isEmpty }

    /// `forUpdate` for one table of a join.
    func forUpdate(of alias: String) -> String {
        hasSingleWriter ? "" : "\(forUpdate) OF \(alias)"
    }
}
