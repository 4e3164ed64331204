internal import GRDBSQLite
internal import QuorumCore

/// An SQLite expression over the cells of one row. A row violates it if it is false, but not if it is null.
struct RowExpression {
    private let database: RuleDatabase

    /// Validates an expression, and returns the columns that it names.
    ///
    /// It is prepared as the condition of a partial index. There SQLite refuses all that is not about one row:
    /// subqueries, aggregates, parameters and random numbers.
    static func columns(in sql: String) throws(RuleError) -> [String] {
        let columns = try RuleDatabase.columns(
            in: sql, statement: "CREATE INDEX rule ON cells (\"quorum key\") WHERE \(sql)\n", invalid: invalid)
        guard !columns.isEmpty else { throw RuleError(problem: "it names no column; write one such as \"b >= a\"") }
        _ = try RowExpression(sql, columns: columns)
        if let problem = MisleadingSQL.problem(in: sql) { throw RuleError(problem: problem) }
        return columns
    }

    init(_ sql: String, columns: [String]) throws(RuleError) {
        var translator = RuleTranslator(columns: columns)
        let condition = try translator.translate(sql)
        database = try RuleDatabase(tables: 1, of: columns, translator: translator) {
            "SELECT 1 FROM (\($0)) WHERE NOT (\(condition))"
        }
    }

    func violations(in columns: RuleDatabase.Columns) -> Violations {
        database.showing([columns]) { [table = database.tables[0], statement = database.statement] in
            var found = Violations()
            while !table.pointee.isAtEnd, case let result = sqlite3_step(statement), result != SQLITE_DONE {
                guard result != SQLITE_TOOBIG else { return .abandoned }
                found.rows.append(table.pointee.row)
                guard result != SQLITE_ROW else { continue }
                // An error, such as malformed JSON, counts against the row and ends the statement.
                database.reset()
                table.pointee.advance()
            }
            return table.pointee.exceedsLimit ? .abandoned : found
        }
    }

    private static func invalid(_ problem: String) -> RuleError {
        let problem = problem.replacing(" in partial index WHERE clauses", with: "")
        return RuleError(
            problem: "\(problem); write an SQLite expression over one row, with texts in single quotes, and in double "
                + "quotes the columns whose names are keywords or have spaces or dots")
    }
}
