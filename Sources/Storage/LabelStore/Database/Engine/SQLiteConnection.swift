internal import CoreAlgorithms
internal import GRDB
internal import GRDBSQLite
internal import QuorumCore

/// A connection opened by GRDB. It binds and reads through SQLite's C API directly, because several statements run for
/// every submitted answer.
struct SQLiteConnection: Connection {
    let database: Database
    let sharedSettings: SharedSettings?
    private let statements = StatementCache()

    init(database: Database, sharedSettings: SharedSettings? = nil) {
        self.database = database
        self.sharedSettings = sharedSettings
    }
    var dialect: Dialect { SQLiteEngine.sqlDialect }

    var isInTransaction: Bool { sqlite3_get_autocommit(database.sqliteConnection) == 0 }

    func query(_ sql: String, _ arguments: [any SQLConvertible]) throws(StoreError) -> [Row] {
        try rows(of: bound(sql, arguments))
    }

    func forEachRow(
        _ sql: String, _ arguments: [any SQLConvertible], _ body: (Row) throws(StoreError) -> Void
    ) throws(StoreError) {
        let statement = try bound(sql, arguments)
        defer { sqlite3_reset(statement) }
        while try step(statement) { try body(.current(of: statement, width: Int(sqlite3_column_count(statement)))) }
    }

    func queryOnce(_ sql: String, _ arguments: [any SQLConvertible]) throws(StoreError) -> [Row] {
        let statement: Statement
        do {
            statement = try database.makeStatement(sql: sql)
        } catch {
            throw StoreError(sqlite: error)
        }
        defer { withExtendedLifetime(statement) {} }
        try bind(arguments, to: PreparedStatement(statement, sql: sql))
        return try rows(of: statement.sqliteStatement)
    }

    private func rows(of statement: OpaquePointer) throws(StoreError) -> [Row] {
        defer { sqlite3_reset(statement) }
        let width = sqlite3_column_count(statement)
        var values: [SQLValue] = []
        while try step(statement) {
            if values.isEmpty { values.reserveCapacity(Int(width)) }
            for column in 0..<width { values.append(SQLValue(column: Int(column), of: statement)) }
        }
        return Row.rows(of: values, width: Int(width))
    }

    func execute(_ sql: String, _ arguments: [any SQLConvertible]) throws(StoreError) -> Int {
        let statement = try bound(sql, arguments)
        defer { sqlite3_reset(statement) }
        while try step(statement) {}
        return Int(sqlite3_changes(database.sqliteConnection))
    }

    func insert(_ rows: [[SQLValue]], into table: String, _ columns: [String]) throws(StoreError) {
        // Multi-row inserts share the per-statement cost of opening each index and journaling the changed pages.
        var rest = rows[...]
        for batchSize in [512, 32, 1] {
            let fullBatches = rest.prefix(rest.count - rest.count % batchSize)
            try insert(fullBatches, into: table, columns, batchSize: batchSize)
            rest = rest[fullBatches.endIndex...]
        }
    }

    private func insert(
        _ rows: ArraySlice<[SQLValue]>, into table: String, _ columns: [String], batchSize: Int
    ) throws(StoreError) {
        guard !rows.isEmpty else { return }
        let placeholders = "(" + Array(repeating: "?", count: columns.count).joined(separator: ", ") + ")"
        let all = String(repeating: placeholders + ", ", count: batchSize - 1) + placeholders
        let statement = try prepared(
            "INSERT INTO \(table) (\(columns.joined(separator: ", "))) VALUES \(all)"
        ).handle
        defer {
            sqlite3_reset(statement)
            // The statement stays cached, so free the bound strings.
            sqlite3_clear_bindings(statement)
        }
        for start in stride(from: rows.startIndex, to: rows.endIndex, by: batchSize) {
            sqlite3_reset(statement)
            WorkCounter.statements.add()
            var position: Int32 = 1
            for row in rows[start..<start + batchSize] {
                for value in row {
                    guard try value.validated().bind(to: statement, at: position) == SQLITE_OK else { throw lastError }
                    position += 1
                }
            }
            while try step(statement) {}
        }
    }

    /// Returns a cached statement with its arguments bound.
    private func bound(_ sql: String, _ arguments: [any SQLConvertible]) throws(StoreError) -> OpaquePointer {
        let statement = try prepared(sql)
        try bind(arguments, to: statement)
        return statement.handle
    }

    private func prepared(_ sql: String) throws(StoreError) -> PreparedStatement {
        do {
            return try statements.statement(for: sql, in: database)
        } catch {
            throw StoreError(sqlite: error)
        }
    }

    private func bind(_ arguments: [any SQLConvertible], to prepared: PreparedStatement) throws(StoreError) {
        WorkCounter.statements.add()
        let statement = prepared.handle
        guard prepared.argumentIndices.count == arguments.count else {
            throw StoreError(.corrupt, "A statement was given \(arguments.count) arguments: \(prepared.sql)")
        }
        for (position, index) in prepared.argumentIndices.enumerated() {
            guard arguments.indices.contains(index) else {
                throw StoreError(.corrupt, "A statement has a parameter $\(index + 1): \(prepared.sql)")
            }
            guard try arguments[index].sql.validated().bind(to: statement, at: Int32(position + 1)) == SQLITE_OK else {
                throw lastError
            }
        }
    }

    /// - Returns: Whether there is a row to read.
    private func step(_ statement: OpaquePointer) throws(StoreError) -> Bool {
        switch sqlite3_step(statement) {
        case SQLITE_ROW: true
        case SQLITE_DONE: false
        default: throw lastError
        }
    }

    /// The error of the most recent SQLite call.
    private var lastError: StoreError {
        let connection = database.sqliteConnection
        return StoreError(
            sqlite: DatabaseError(
                resultCode: ResultCode(rawValue: sqlite3_extended_errcode(connection)),
                message: sqlite3_errmsg(connection).map { String(cString: $0) }))
    }
}

extension SQLValue {
    static func isNull(column: Int, of statement: OpaquePointer) -> Bool {
        sqlite3_column_type(statement, Int32(column)) == SQLITE_NULL
    }

    /// A column's value is "unprotected", which does not matter because only one thread uses a connection at a time.
    init(column: Int, of statement: OpaquePointer) {
        let value = sqlite3_column_value(statement, Int32(column))
        switch sqlite3_value_type(value) {
        case SQLITE_INTEGER: self = .integer(sqlite3_value_int64(value))
        case SQLITE_FLOAT: self = .real(sqlite3_value_double(value))
        case SQLITE_NULL: self = .null
        default:
            // `sqlite3_value_text` would copy the bytes to end them with a NUL.
            let bytes = UnsafeRawBufferPointer(start: sqlite3_value_blob(value), count: Int(sqlite3_value_bytes(value)))
            self = .text(String(decoding: bytes, as: UTF8.self))
        }
    }

    /// - Returns: SQLite's result code.
    fileprivate func bind(to statement: OpaquePointer, at position: Int32) -> Int32 {
        switch self {
        case .null: return sqlite3_bind_null(statement, position)
        case .integer(let value): return sqlite3_bind_int64(statement, position, value)
        case .real(let value): return sqlite3_bind_double(statement, position, value)
        case .text(var value):
            return value.withUTF8 { bytes in
                bytes.withMemoryRebound(to: CChar.self) {
                    sqlite3_bind_text(statement, position, $0.baseAddress, Int32($0.count), transient)
                }
            }
        }
    }
}

/// `SQLITE_TRANSIENT`, which makes SQLite copy a bound value immediately.
private let transient = unsafeBitCast(-1, to: sqlite3_destructor_type.self)
