/// A transaction that has not ended yet.
final class OpenTransaction {
    fileprivate let connection: any Connection
    /// What to append to the audit log at its end.
    var auditEntries: [AuditEntry] = []
    var deferredVote: DeferredVote?

    fileprivate init(_ connection: any Connection) { self.connection = connection }
}

/// A transaction as one store sees it: SQL, the store's own helpers, and the shared ones that it adopts.
protocol StoreTransaction: Connection, SendableMetatype {
    var open: OpenTransaction { get }

    init(open: OpenTransaction)
}

extension StoreTransaction {
    /// Runs `body` on a connection that is in a transaction, and then appends its audit events.
    static func run<Value>(
        on connection: any Connection, _ body: (Self) throws(StoreError) -> Value
    ) throws(StoreError) -> Value {
        let open = OpenTransaction(connection)
        let value = try body(Self(open: open))
        try connection.appendToAuditLog(open.auditEntries)
        return value
    }

    var dialect: Dialect { open.connection.dialect }
    var sharedSettings: SharedSettings? { open.connection.sharedSettings }

    func query(_ sql: String, _ arguments: [any SQLConvertible]) throws(StoreError) -> [Row] {
        try open.connection.query(sql, arguments)
    }

    func forEachRow(
        _ sql: String, _ arguments: [any SQLConvertible], _ body: (Row) throws(StoreError) -> Void
    ) throws(StoreError) {
        try open.connection.forEachRow(sql, arguments, body)
    }

    func queryOnce(_ sql: String, _ arguments: [any SQLConvertible]) throws(StoreError) -> [Row] {
        try open.connection.queryOnce(sql, arguments)
    }

    func execute(_ sql: String, _ arguments: [any SQLConvertible]) throws(StoreError) -> Int {
        try open.connection.execute(sql, arguments)
    }

    func insert(_ rows: [[SQLValue]], into table: String, _ columns: [String]) throws(StoreError) {
        try open.connection.insert(rows, into: table, columns)
    }
}
