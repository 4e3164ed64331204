internal import CPostgres
internal import Dispatch
internal import QuorumCore

/// A libpq connection that opens lazily and reconnects when it is lost. Only one transaction may use it at a time.
final class PostgresConnection: Connection, @unchecked Sendable {
    var dialect: Dialect { PostgresEngine.sqlDialect }
    /// Whether the failed transaction may succeed on retry, as after a deadlock.
    private(set) var isRetryable = false
    /// The number of bytes to buffer during `COPY`.
    private static let copyBufferSize = 1 << 16
    private static let minBulkRows = 20
    /// Connection options that the URL can override. They detect an unresponsive server within 30 seconds.
    private static let defaults = [
        ("application_name", "quorum"), ("connect_timeout", "10"), ("keepalives_idle", "10"),
        ("keepalives_interval", "5"), ("keepalives_count", "4"), ("tcp_user_timeout", "30000"),
    ]
    /// Makes the server detect a dead client just as quickly, because its locks would block everyone else. JIT is
    /// off, because it compiles queries with many subqueries for longer than they run. So are parallel workers, with
    /// which two reports take six cores from the annotators. Explicit server settings are kept.
    private static let serverDefaults = """
        SELECT set_config(name, value, false) FROM pg_settings JOIN (VALUES
            ('tcp_keepalives_idle', '10'), ('tcp_keepalives_interval', '5'), ('tcp_keepalives_count', '4'),
            ('tcp_user_timeout', '30000'), ('jit', 'off'), ('max_parallel_workers_per_gather', '0')
        ) own (name, value) USING (name)
        WHERE source = 'default'
        """
    private let url: String
    /// A serial queue always gets a thread. Concurrent queues share one thread per processor, so a few slow queries
    /// there would hold up all the others.
    private let queue = DispatchQueue(label: "quorum.postgres")
    private var handle: OpaquePointer?
    /// The names of this connection's prepared statements, keyed by SQL.
    private var prepared: [String: String] = [:]
    /// Whether a pooler assigns each transaction a different server session, which breaks prepared statements.
    private var isBehindTransactionPooler = false
    private let bulkLoads: BulkLoads
    /// The tables that this connection has copied into since its last commit.
    private var loadedTables: Set<String> = []

    init(url: String, bulkLoads: BulkLoads = BulkLoads()) {
        self.url = url
        self.bulkLoads = bulkLoads
    }

    deinit { close() }

    func close() {
        if let handle { PQfinish(handle) }
        handle = nil
        prepared = [:]
    }

    /// Runs `body` outside the cooperative thread pool, because libpq blocks on the network.
    func perform<Value: Sendable>(
        _ body: @escaping @Sendable () throws(StoreError) -> Value
    ) async -> Result<Value, StoreError> {
        await withCheckedContinuation { continuation in
            queue.async {
                do throws(StoreError) {
                    continuation.resume(returning: .success(try body()))
                } catch {
                    continuation.resume(returning: .failure(error))
                }
            }
        }
    }

    /// Starts a transaction, reconnecting once if the connection was lost, for example in a server restart.
    func begin(_ sql: String) throws(StoreError) {
        try connect()
        do throws(StoreError) {
            try command(sql)
        } catch {
            guard PQstatus(handle) != CONNECTION_OK else { throw error }
            try connect()
            try command(sql)
        }
    }

    private static let urlHint =
        "use postgres://USER@HOST:5432/NAME and put the unescaped password in PGPASSWORD"

    /// Whether libpq parses the URL as intended. If not, its error messages may contain part of the password.
    private var isURLUnambiguous: Bool {
        let options = PQconninfoParse(url, nil)
        PQconninfoFree(options)
        guard options != nil else { return false }
        guard let start = url.firstRange(of: "://")?.upperBound else { return true }
        let authority = url[start...].prefix { $0 != "/" && $0 != "?" }
        return !url[authority.endIndex...].contains("@") && authority.count { $0 == "@" } <= 1
    }

    /// Does nothing if already connected.
    private func connect() throws(StoreError) {
        isRetryable = false
        if let handle, PQstatus(handle) == CONNECTION_OK { return }
        close()
        if let problem = quorum_libpq_load() {
            throw StoreError(
                .unavailable,
                "PostgreSQL's client library cannot be loaded (\(String(cString: problem))); install libpq5.")
        }
        // If an option appears twice, the last one wins.
        let options = Self.defaults + [("dbname", url), ("client_encoding", "UTF8")]
        handle = withCStrings(options.map(\.0)) { names in
            withCStrings(options.map(\.1)) { PQconnectdbParams(names, $0, 1) }
        }
        guard PQstatus(handle) == CONNECTION_OK else {
            let reason = isURLUnambiguous ? lastErrorMessage : "its address may be misspelt; \(Self.urlHint)"
            close()
            throw StoreError(.unavailable, "PostgreSQL cannot be reached: \(reason)")
        }
        PQsetNoticeProcessor(handle, { _, _ in }, nil)
        PQclear(PQexec(handle, Self.serverDefaults))
    }

    /// Runs a statement without arguments or result.
    func command(_ sql: String) throws(StoreError) {
        let result = PQexec(handle, sql)
        defer { PQclear(result) }
        guard PQresultStatus(result) == PGRES_COMMAND_OK else { throw failure(result, sql) }
        // Committing an aborted transaction succeeds with the status ROLLBACK.
        guard sql != "COMMIT" || String(cString: PQcmdStatus(result)) == "COMMIT" else {
            throw StoreError(.unavailable, "The database did not commit the change; try again.")
        }
    }

    /// Call it between transactions. A failure leaves the work to autovacuum.
    func analyseLoadedTables() {
        for table in bulkLoads.takeDue(among: loadedTables) {
            PQclear(PQexec(handle, "ANALYZE (SKIP_LOCKED) \(table)"))
        }
        loadedTables = []
    }

    func rollBack() {
        guard let handle, PQtransactionStatus(handle) != PQTRANS_IDLE else { return }
        PQclear(PQexec(handle, "ROLLBACK"))
    }

    func query(_ sql: String, _ arguments: [any SQLConvertible]) throws(StoreError) -> [Row] {
        try rows(of: result(of: sql, arguments))
    }

    func forEachRow(
        _ sql: String, _ arguments: [any SQLConvertible], _ body: (Row) throws(StoreError) -> Void
    ) throws(StoreError) {
        for row in try query(sql, arguments) { try body(row) }
    }

    func queryOnce(_ sql: String, _ arguments: [any SQLConvertible]) throws(StoreError) -> [Row] {
        try rows(of: result(of: sql, arguments, prepares: false))
    }

    /// Reads and frees a result.
    private func rows(of result: OpaquePointer?) throws(StoreError) -> [Row] {
        defer { PQclear(result) }
        let width = PQnfields(result)
        let types = (0..<width).map { PQftype(result, $0) }
        var values: [SQLValue] = []
        values.reserveCapacity(Int(PQntuples(result)) * Int(width))
        for row in 0..<PQntuples(result) {
            for column in 0..<width {
                values.append(try value(of: result, row, column, type: types[Int(column)]))
            }
        }
        return Row.rows(of: values, width: Int(width))
    }

    func execute(_ sql: String, _ arguments: [any SQLConvertible]) throws(StoreError) -> Int {
        let result = try self.result(of: sql, arguments)
        defer { PQclear(result) }
        return Int(String(cString: PQcmdTuples(result))) ?? 0
    }

    func insert(_ rows: [[SQLValue]], into table: String, _ columns: [String]) throws(StoreError) {
        guard !rows.isEmpty else { return }
        let sql = "COPY \(table) (\(columns.joined(separator: ", "))) FROM STDIN"
        let copyStart = PQexec(handle, sql)
        defer { PQclear(copyStart) }
        guard PQresultStatus(copyStart) == PGRES_COPY_IN else { throw failure(copyStart, sql) }
        var text = CopyText()
        for row in rows {
            for value in row { text.add(try value.validated()) }
            text.endRow()
            if text.bytes.count >= Self.copyBufferSize { try send(&text, sql) }
        }
        try send(&text, sql)
        guard PQputCopyEnd(handle, nil) == 1 else { throw failure(nil, sql) }
        // Drain the results to make the connection ready for the next statement.
        while let result = PQgetResult(handle) {
            defer { PQclear(result) }
            guard PQresultStatus(result) == PGRES_COMMAND_OK else { throw failure(result, sql) }
        }
        bulkLoads.add(rows.count, to: table)
        // A request that writes a few rows must not wait for an analysis.
        if rows.count >= Self.minBulkRows { loadedTables.insert(table) }
    }

    private func send(_ text: inout CopyText, _ sql: String) throws(StoreError) {
        let sent = text.bytes.withUnsafeBytes {
            PQputCopyData(handle, $0.baseAddress?.assumingMemoryBound(to: CChar.self), Int32($0.count))
        }
        guard sent == 1 else { throw failure(nil, sql) }
        text.bytes.removeAll(keepingCapacity: true)
    }

    /// The caller must free the result with `PQclear`.
    private func result(
        of sql: String, _ arguments: [any SQLConvertible], prepares: Bool = true
    ) throws(StoreError) -> OpaquePointer? {
        var values: [String?] = []
        for argument in arguments { values.append(try argument.sql.validated().stringValue) }
        let name = isBehindTransactionPooler || !prepares ? nil : try statement(sql)
        let result = withCStrings(values) {
            if let name { return PQexecPrepared(handle, name, Int32(values.count), $0, nil, nil, 0) }
            return PQexecParams(handle, sql, Int32(values.count), nil, $0, nil, nil, 0)
        }
        switch PQresultStatus(result) {
        case PGRES_COMMAND_OK, PGRES_TUPLES_OK: return result
        default:
            defer { PQclear(result) }
            throw failure(result, sql)
        }
    }

    private func statement(_ sql: String) throws(StoreError) -> String {
        if let name = prepared[sql] { return name }
        // Use a random name, because a pooler may hand us a session with other clients' prepared statements.
        let name = "s\(UInt64.random(in: .min ... .max))"
        let result = PQprepare(handle, name, sql, 0, nil)
        defer { PQclear(result) }
        guard PQresultStatus(result) == PGRES_COMMAND_OK else { throw failure(result, sql) }
        prepared[sql] = name
        return name
    }

    private func value(
        of result: OpaquePointer?, _ row: Int32, _ column: Int32, type: Oid
    ) throws(StoreError) -> SQLValue {
        if PQgetisnull(result, row, column) == 1 { return .null }
        let text = String(cString: PQgetvalue(result, row, column))
        switch type {
        case PostgresType.smallint, PostgresType.integer, PostgresType.bigint, PostgresType.numeric:
            guard let value = Int64(text) else { break }
            return .integer(value)
        case PostgresType.real, PostgresType.double:
            guard let value = Double(text) else { break }
            return .real(value)
        default: return .text(text)
        }
        throw StoreError(.corrupt, "The database returned \(text) where a number was expected.")
    }

    private var lastErrorMessage: String {
        String(cString: PQerrorMessage(handle)).split(separator: "\n").joined(separator: "; ")
    }

    /// Converts a failed result to an error, and updates `isRetryable` and `isBehindTransactionPooler` from it.
    private func failure(_ result: OpaquePointer?, _ sql: String) -> StoreError {
        // Field "C" is PG_DIAG_SQLSTATE.
        let state = PQresultErrorField(result, Int32(UInt8(ascii: "C"))).map { String(cString: $0) } ?? ""
        let reason = lastErrorMessage
        if state == SQLState.unknownPreparedStatement { isBehindTransactionPooler = true }
        isRetryable = SQLState.retryable.contains(state)
        switch state {
        case SQLState.uniqueViolation: return .uniqueViolation
        case SQLState.foreignKeyViolation: return .foreignKeyViolation
        case _ where state.hasPrefix(SQLState.constraintViolationClass):
            // Field "n" is PG_DIAG_CONSTRAINT_NAME.
            let name = PQresultErrorField(result, Int32(UInt8(ascii: "n"))).map { String(cString: $0) } ?? state
            return StoreError(.corrupt, "The change violates the database constraint \(name).")
        case SQLState.diskFull:
            return StoreError(.diskFull, "The database's disk is full; free some space and try again.")
        default: return StoreError(.unavailable, "PostgreSQL error: \(reason)")
        }
    }
}

/// PostgreSQL's error codes.
private enum SQLState {
    static let constraintViolationClass = "23"
    static let foreignKeyViolation = "23503"
    static let uniqueViolation = "23505"
    static let unknownPreparedStatement = "26000"
    static let serialisationFailure = "40001"
    static let deadlock = "40P01"
    static let diskFull = "53100"

    /// A foreign key violation is retried because the referenced row may have been deleted since it was read. The retry
    /// then reports what is missing.
    static let retryable = [serialisationFailure, deadlock, foreignKeyViolation, unknownPreparedStatement]
}

/// Rows in the text format of `COPY`.
private struct CopyText {
    var bytes: [UInt8] = []
    private var isFirst = true

    mutating func add(_ value: SQLValue) {
        if !isFirst { bytes.append(UInt8(ascii: "\t")) }
        isFirst = false
        guard let text = value.stringValue else {
            bytes.append(contentsOf: "\\N".utf8)
            return
        }
        for byte in text.utf8 {
            switch byte {
            case UInt8(ascii: "\\"): bytes.append(contentsOf: "\\\\".utf8)
            case UInt8(ascii: "\t"): bytes.append(contentsOf: "\\t".utf8)
            case UInt8(ascii: "\n"): bytes.append(contentsOf: "\\n".utf8)
            case UInt8(ascii: "\r"): bytes.append(contentsOf: "\\r".utf8)
            default: bytes.append(byte)
            }
        }
    }

    mutating func endRow() {
        bytes.append(UInt8(ascii: "\n"))
        isFirst = true
    }
}

/// Object identifiers of built-in types, from PostgreSQL's catalog `pg_type`.
private enum PostgresType {
    static let bigint: Oid = 20
    static let smallint: Oid = 21
    static let integer: Oid = 23
    static let real: Oid = 700
    static let double: Oid = 701
    static let numeric: Oid = 1700
}

/// Calls `body` with a null-terminated array of C strings.
private func withCStrings<Result>(
    _ strings: [String?], _ body: (UnsafePointer<UnsafePointer<CChar>?>?) -> Result
) -> Result {
    var bytes: [CChar] = []
    var offsets: [Int?] = []
    for string in strings {
        offsets.append(string == nil ? nil : bytes.count)
        if let string { bytes += string.utf8CString }
    }
    return bytes.withUnsafeBufferPointer { buffer in
        let pointers = offsets.map { offset in offset.map { buffer.baseAddress! + $0 } } + [nil]
        return pointers.withUnsafeBufferPointer { body($0.baseAddress) }
    }
}
