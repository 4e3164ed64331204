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
    private let functions = RuleFunctions()
    /// The columns whose texts follow the values of all columns in each table.
    private var textColumns: [Int] = []
    private(set) var statement: OpaquePointer?
    private(set) var tables: [UnsafeMutablePointer<CellTable>] = []

    private init() {
        sqlite3_open_v2(":memory:", &database, SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX, nil)
        // Otherwise a mistyped name in double quotes would be a text, and the rule would pass.
        _disableDoubleQuotedStringLiterals(database)
        sqlite3_set_authorizer(
            database,
            { _, action, _, name, _, _ in
                action == SQLITE_FUNCTION && RuleDatabase.forbiddenFunctions.contains(String(cString: name!))
                    ? SQLITE_DENY : SQLITE_OK
            }, nil)
        RuleFunctions.addNewerBuiltIns(to: database)
    }

    /// Prepares a query over tables that have the same columns.
    ///
    /// - Parameters:
    ///   - translator: Has translated the expressions of the query.
    ///   - query: Makes the statement from a query for the rows of all tables.
    convenience init(
        tables count: Int, of columns: [String], translator: RuleTranslator, query: (_ rows: String) -> String
    ) throws(RuleError) {
        self.init()
        functions.add(to: database)
        textColumns = translator.textColumns
        // SQLite gives null for an option that it does not know, and the rule would pass.
        if let unknown = translator.dateOptions.first(where: { isNull($0.trial) }) {
            throw RuleError(
                problem: "SQLite \(String(cString: sqlite3_libversion())) has no date format or modifier "
                    + "'\(unknown.text)'; write one such as '%Y-%m-%d', '-2 days' or 'start of month'")
        }
        let rows = (0..<count).map { _ in addTable(width: columns.count + textColumns.count) }
        if let problem = prepare(query(rows.joined(separator: " UNION ALL "))) {
            throw RuleError(problem: "\(problem); divide it into several rules")
        }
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
    private func addTable(width: Int) -> String {
        let name = "cells\(tables.count)"
        tables.append(CellTable.create(name, width: width, in: database))
        // The plus sign removes the column's affinity, so that a cell is compared as a literal would be.
        return "SELECT " + (0..<width).map { "+c\($0) AS c\($0)" }.joined(separator: ", ") + " FROM \(name)"
    }

    /// Fills each table for the duration of `body`.
    func showing<Result>(_ contents: [Columns], _ body: () -> Result) -> Result {
        let columns = contents.flatMap { table in
            table.map { (cells: $0.cells, areReals: $0.areReals, isText: false) }
                + textColumns.map { (cells: table[$0].cells, areReals: false, isText: true) }
        }
        let buffers = columns.flatMap { column in
            [
                column.isText ? column.cells.texts : column.cells.written ?? UTF8Column(),
                Self.storedText(of: column.cells.column),
            ]
        }
        let longest = buffers.reduce(0) { sum, text in
            sum + ((0..<text.count).lazy.map { text.range($0).count }.max() ?? 0)
        }
        sqlite3_limit(database, SQLITE_LIMIT_LENGTH, Int32(clamping: 4 * longest + (1 << 16)))
        return UTF8Column.withCells(buffers) { texts in
            let sources = columns.enumerated().map { index, column in
                CellTable.Source(
                    cells: column.cells.typed, areReals: column.areReals, isText: column.isText,
                    texts: texts[2 * index],
                    normalised: texts[2 * index + (buffers[2 * index + 1].count > 0 ? 1 : 0)])
            }
            let width = contents[0].count + textColumns.count
            for (index, table) in tables.enumerated() {
                table.pointee.show(Array(sources[index * width..<(index + 1) * width]))
            }
            return body()
        }
    }

    /// Lets the statement run again after an error.
    func reset() {
        sqlite3_reset(statement)
        functions.reset()
    }

    private func isNull(_ expression: String) -> Bool {
        var trial: OpaquePointer?
        defer { sqlite3_finalize(trial) }
        sqlite3_prepare_v2(database, "SELECT \(expression)", -1, &trial, nil)
        return sqlite3_step(trial) == SQLITE_ROW && sqlite3_column_type(trial, 0) == SQLITE_NULL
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

    private static func quoted(_ name: String) -> String { "\"" + name.replacing("\"", with: "\"\"") + "\"" }
}
