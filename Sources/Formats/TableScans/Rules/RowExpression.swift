internal import GRDBSQLite
internal import QuorumCore
internal import TableIO

/// An SQLite expression over the cells of one row. A row violates it if it is false, but not if it is null.
///
/// The database is empty and in memory, so the expression can reach nothing but the cells of its columns.
final class RowExpression {
    private static let maxLength = 4000
    /// These build results of any size from small arguments, or load code.
    private static let forbiddenFunctions: Set = ["printf", "format", "zeroblob", "randomblob", "load_extension"]
    private static let unknownColumn = "no such column: "

    private var database: OpaquePointer?
    private var statement: OpaquePointer?
    private var table: UnsafeMutablePointer<CellTable>?

    /// Validates an expression, and returns the columns that it names.
    ///
    /// It is prepared as the condition of a partial index. There SQLite refuses all that is not about one row:
    /// subqueries, aggregates, parameters and random numbers.
    static func columns(in sql: String) throws(RuleError) -> [String] {
        guard sql.utf8.count <= maxLength else {
            throw RuleError(problem: "it is longer than \(maxLength) bytes; divide it into several rules")
        }
        var columns: [String] = []
        while true {
            let trial = RowExpression()
            let fields = (["\"quorum key\" PRIMARY KEY"] + columns.map(quoted)).joined(separator: ", ")
            sqlite3_exec(trial.database, "CREATE TABLE cells (\(fields)) WITHOUT ROWID", nil, nil, nil)
            guard let problem = trial.prepare("CREATE INDEX rule ON cells (\"quorum key\") WHERE \(sql)\n") else {
                break
            }
            guard let name = column(namedIn: problem), !columns.contains(name) else { throw invalid(problem) }
            columns.append(name)
        }
        guard !columns.isEmpty else { throw RuleError(problem: "it names no column; write one such as \"b >= a\"") }
        _ = try RowExpression(sql, columns: columns)
        if let problem = MisleadingSQL.problem(in: sql) { throw RuleError(problem: problem) }
        return columns
    }

    convenience init(_ sql: String, columns: [String]) throws(RuleError) {
        self.init()
        table = CellTable.create(width: columns.count, in: database)
        // The plus sign removes the column's affinity, so that a cell is compared as a literal would be.
        let row = columns.enumerated().map { "+c\($0) AS \(Self.quoted($1))" }.joined(separator: ", ")
        if let problem = prepare("SELECT 1 FROM (SELECT \(row) FROM cells) WHERE NOT (\(sql)\n)") {
            throw Self.invalid(problem)
        }
    }

    private init() {
        sqlite3_open_v2(":memory:", &database, SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX, nil)
        // Otherwise a mistyped name in double quotes would be a text, and the rule would pass.
        _disableDoubleQuotedStringLiterals(database)
        sqlite3_set_authorizer(
            database,
            { _, action, _, name, _, _ in
                action == SQLITE_FUNCTION && RowExpression.forbiddenFunctions.contains(String(cString: name!))
                    ? SQLITE_DENY : SQLITE_OK
            }, nil)
    }

    deinit {
        sqlite3_finalize(statement)
        sqlite3_close(database)
    }

    /// - Parameter columns: The cells of each column, and whether its integers are reals, so that `/` does not round.
    func violations(in columns: [(cells: Cells, areReals: Bool)]) -> Violations {
        let buffers = columns.flatMap { [$0.cells.written ?? UTF8Column(), Self.storedText(of: $0.cells.column)] }
        let longest = buffers.reduce(0) { sum, text in
            sum + ((0..<text.count).lazy.map { text.range($0).count }.max() ?? 0)
        }
        sqlite3_limit(database, SQLITE_LIMIT_LENGTH, Int32(clamping: 4 * longest + (1 << 16)))
        return UTF8Column.withCells(buffers) { [table = table!] texts in
            table.pointee.show(
                columns.enumerated().map { index, column in
                    CellTable.Source(
                        cells: column.cells.typed, areReals: column.areReals, texts: texts[2 * index],
                        normalised: texts[2 * index + (buffers[2 * index + 1].count > 0 ? 1 : 0)])
                })
            var found = Violations()
            while !table.pointee.isAtEnd, case let result = sqlite3_step(statement), result != SQLITE_DONE {
                guard result != SQLITE_TOOBIG else { return .abandoned }
                found.rows.append(table.pointee.row)
                guard result != SQLITE_ROW else { continue }
                // An error, such as malformed JSON, counts against the row and ends the statement.
                sqlite3_reset(statement)
                table.pointee.advance()
            }
            return table.pointee.exceedsLimit ? .abandoned : found
        }
    }

    private static func storedText(of column: Column) -> UTF8Column {
        switch column.storage {
        case .utf8(let text), .binary(let text): text
        case .int64, .float64, .bool: UTF8Column()
        }
    }

    /// Returns SQLite's message if the statement is invalid.
    private func prepare(_ sql: String) -> String? {
        sqlite3_prepare_v2(database, sql, -1, &statement, nil) == SQLITE_OK
            ? nil : String(cString: sqlite3_errmsg(database))
    }

    /// Newer versions of SQLite quote the name, and add a hint.
    private static func column(namedIn message: String) -> String? {
        guard message.hasPrefix(unknownColumn) else { return nil }
        let name = message.dropFirst(unknownColumn.count)
        return String(name.wholeMatch(of: #/"(.*)" - should this be a string literal.*/#)?.output.1 ?? name)
    }

    private static func invalid(_ problem: String) -> RuleError {
        let problem = problem.replacing(" in partial index WHERE clauses", with: "")
        return RuleError(
            problem: "\(problem); write an SQLite expression over one row, with texts in single quotes, and in double "
                + "quotes the columns whose names are keywords or have spaces or dots")
    }

    private static func quoted(_ name: String) -> String { "\"" + name.replacing("\"", with: "\"\"") + "\"" }
}
