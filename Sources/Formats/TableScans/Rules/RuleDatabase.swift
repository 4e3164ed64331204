internal import GRDBSQLite
internal import QuorumCore
internal import TableIO

/// Runs one statement of a rule. It is empty and in memory, so the rule can reach nothing but the cells of its columns.
final class RuleDatabase {
    /// The cells of each column, and whether its integers are reals, so that `/` does not round.
    typealias Columns = [(cells: Cells, areReals: Bool)]

    private static let maxLength = 4000
    /// These build results of any size from small arguments, or load code.
    private static let forbiddenFunctions: Set = ["printf", "format", "zeroblob", "randomblob", "load_extension"]
    private static let unknownColumn = "no such column: "

    private var database: OpaquePointer?
    private(set) var statement: OpaquePointer?
    private(set) var tables: [UnsafeMutablePointer<CellTable>] = []

    init() {
        sqlite3_open_v2(":memory:", &database, SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX, nil)
        // Otherwise a mistyped name in double quotes would be a text, and the rule would pass.
        _disableDoubleQuotedStringLiterals(database)
        sqlite3_set_authorizer(
            database,
            { _, action, _, name, _, _ in
                action == SQLITE_FUNCTION && RuleDatabase.forbiddenFunctions.contains(String(cString: name!))
                    ? SQLITE_DENY : SQLITE_OK
            }, nil)
    }

    deinit {
        sqlite3_finalize(statement)
        sqlite3_close(database)
    }

    /// Finds the columns that an expression names, by adding those that SQLite misses to the table `cells`.
    ///
    /// - Parameters:
    ///   - statement: Uses the expression on that table.
    ///   - invalid: Makes an error from SQLite's message.
    static func columns(in sql: String, statement: String, invalid: (String) -> RuleError) throws(RuleError) -> [String]
    {
        guard sql.utf8.count <= maxLength else {
            throw RuleError(problem: "it is longer than \(maxLength) bytes; divide it into several rules")
        }
        var columns: [String] = []
        while true {
            let trial = RuleDatabase()
            let fields = (["\"quorum key\" PRIMARY KEY"] + columns.map(quoted)).joined(separator: ", ")
            sqlite3_exec(trial.database, "CREATE TABLE cells (\(fields)) WITHOUT ROWID", nil, nil, nil)
            guard let problem = trial.prepare(statement) else { return columns }
            guard let name = column(namedIn: problem), !columns.contains(name) else { throw invalid(problem) }
            columns.append(name)
        }
    }

    /// - Returns: A query for the rows of the new table.
    func addTable(_ columns: [String]) -> String {
        let name = "cells\(tables.count)"
        tables.append(CellTable.create(name, width: columns.count, in: database))
        // The plus sign removes the column's affinity, so that a cell is compared as a literal would be.
        return "SELECT " + columns.enumerated().map { "+c\($0) AS \(Self.quoted($1))" }.joined(separator: ", ")
            + " FROM \(name)"
    }

    /// Fills each table for the duration of `body`.
    func showing<Result>(_ contents: [Columns], _ body: () -> Result) -> Result {
        let columns = Array(contents.joined())
        let buffers = columns.flatMap { [$0.cells.written ?? UTF8Column(), Self.storedText(of: $0.cells.column)] }
        let longest = buffers.reduce(0) { sum, text in
            sum + ((0..<text.count).lazy.map { text.range($0).count }.max() ?? 0)
        }
        sqlite3_limit(database, SQLITE_LIMIT_LENGTH, Int32(clamping: 4 * longest + (1 << 16)))
        return UTF8Column.withCells(buffers) { texts in
            let sources = columns.enumerated().map { index, column in
                CellTable.Source(
                    cells: column.cells.typed, areReals: column.areReals, texts: texts[2 * index],
                    normalised: texts[2 * index + (buffers[2 * index + 1].count > 0 ? 1 : 0)])
            }
            let width = contents[0].count
            for (index, table) in tables.enumerated() {
                table.pointee.show(Array(sources[index * width..<(index + 1) * width]))
            }
            return body()
        }
    }

    private static func storedText(of column: Column) -> UTF8Column {
        switch column.storage {
        case .utf8(let text), .binary(let text): text
        case .int64, .float64, .bool: UTF8Column()
        }
    }

    /// Returns SQLite's message if the statement is invalid.
    func prepare(_ sql: String) -> String? {
        sqlite3_prepare_v2(database, sql, -1, &statement, nil) == SQLITE_OK
            ? nil : String(cString: sqlite3_errmsg(database))
    }

    /// Newer versions of SQLite quote the name, and add a hint.
    private static func column(namedIn message: String) -> String? {
        guard message.hasPrefix(unknownColumn) else { return nil }
        let name = message.dropFirst(unknownColumn.count)
        return String(name.wholeMatch(of: #/"(.*)" - should this be a string literal.*/#)?.output.1 ?? name)
    }

    private static func quoted(_ name: String) -> String { "\"" + name.replacing("\"", with: "\"\"") + "\"" }
}
