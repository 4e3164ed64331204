/// A transaction as one store sees it: SQL, the store's own helpers, and the shared ones that it adopts.
protocol StoreTransaction: Connection, SendableMetatype {
    var connection: any Connection { get }

    init(connection: any Connection)
}

extension StoreTransaction {
    var dialect: Dialect { connection.dialect }

    func query(_ sql: String, _ arguments: [any SQLConvertible]) throws(StoreError) -> [Row] {
        try connection.query(sql, arguments)
    }

    func queryOnce(_ sql: String, _ arguments: [any SQLConvertible]) throws(StoreError) -> [Row] {
        try connection.queryOnce(sql, arguments)
    }

    func execute(_ sql: String, _ arguments: [any SQLConvertible]) throws(StoreError) -> Int {
        try connection.execute(sql, arguments)
    }

    func insert(_ rows: [[SQLValue]], into table: String, _ columns: [String]) throws(StoreError) {
        try connection.insert(rows, into: table, columns)
    }
}
