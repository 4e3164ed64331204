internal import QuorumCore

/// Runs statements inside a transaction. Placeholders are `$1`, `$2`, … in both databases.
protocol Connection {
    var dialect: Dialect { get }
    var sharedSettings: SharedSettings? { get }

    func query(_ sql: String, _ arguments: [any SQLConvertible]) throws(StoreError) -> [Row]

    /// Like `query`, but without a copy of the result. `body` must neither keep its row nor run a statement.
    func forEachRow(
        _ sql: String, _ arguments: [any SQLConvertible], _ body: (Row) throws(StoreError) -> Void
    ) throws(StoreError)

    /// Like `query`, but does not keep the prepared statement. For SQL that is built from a request, and so has too many
    /// forms to cache.
    func queryOnce(_ sql: String, _ arguments: [any SQLConvertible]) throws(StoreError) -> [Row]

    /// - Returns: The number of changed rows.
    func execute(_ sql: String, _ arguments: [any SQLConvertible]) throws(StoreError) -> Int

    /// Inserts rows in bulk, which is faster than one statement per row.
    func insert(_ rows: [[SQLValue]], into table: String, _ columns: [String]) throws(StoreError)
}

extension Connection {
    func all(_ sql: String, _ arguments: any SQLConvertible...) throws(StoreError) -> [Row] {
        try query(sql, arguments)
    }

    func first(_ sql: String, _ arguments: any SQLConvertible...) throws(StoreError) -> Row? {
        try query(sql, arguments).first
    }

    /// - Parameter error: What to throw if there is no row. Leave it out for a statement that always yields one, such as
    ///   `INSERT … RETURNING`.
    func one(_ sql: String, _ arguments: any SQLConvertible..., or error: @autoclosure () -> StoreError? = nil)
        throws(StoreError) -> Row
    {
        try onlyRow(sql, arguments, or: error)
    }

    func exists(_ sql: String, _ arguments: any SQLConvertible...) throws(StoreError) -> Bool {
        try !query(sql, arguments).isEmpty
    }

    @discardableResult
    func run(_ sql: String, _ arguments: any SQLConvertible...) throws(StoreError) -> Int {
        try execute(sql, arguments)
    }
}

/// `all`, `first` and `one` with their rows decoded.
extension Connection {
    func fetchAll<Value: RowDecodable>(_ sql: String, _ arguments: any SQLConvertible...) throws(StoreError) -> [Value]
    {
        try fetchAll(sql, arguments: arguments)
    }

    func fetchAll<Value: RowDecodable>(_ sql: String, arguments: [any SQLConvertible]) throws(StoreError) -> [Value] {
        var values: [Value] = []
        try forEachRow(sql, arguments) { (row) throws(StoreError) in values.append(try row.decode()) }
        return values
    }

    func fetchDictionary<Key: RowDecodable & Hashable, Value: RowDecodable>(
        _ sql: String, _ arguments: any SQLConvertible...
    ) throws(StoreError) -> [Key: Value] {
        try query(sql, arguments).decodeDictionary()
    }

    func fetchFirst<Value: RowDecodable>(_ sql: String, _ arguments: any SQLConvertible...) throws(StoreError) -> Value?
    {
        try query(sql, arguments).first?.decode(Value.self)
    }

    func fetchOne<Value: RowDecodable>(
        _ sql: String, _ arguments: any SQLConvertible..., or error: @autoclosure () -> StoreError? = nil
    ) throws(StoreError) -> Value {
        try onlyRow(sql, arguments, or: error).decode()
    }

    private func onlyRow(_ sql: String, _ arguments: [any SQLConvertible], or error: () -> StoreError?)
        throws(StoreError) -> Row
    {
        guard let row = try query(sql, arguments).first else {
            throw error() ?? StoreError(.corrupt, "A statement unexpectedly returned no row: \(sql)")
        }
        return row
    }
}

extension Connection {
    /// Runs a query with an `IN` list over any number of values, in batches.
    ///
    /// Beside a list of IDs, write `+t.project = $1`. Without the plus, SQLite reads the whole project for every batch.
    ///
    /// - Parameters:
    ///   - arguments: The query's other arguments, from `$1`.
    ///   - sql: Builds the query from the placeholder list that follows `IN`.
    func query(
        _ values: [any SQLConvertible], after arguments: [any SQLConvertible] = [], _ sql: (_ list: String) -> String
    ) throws(StoreError) -> [Row] {
        let batchSize = 64
        let statement = sql("(\(placeholders(batchSize, from: arguments.count + 1)))")
        var rows: [Row] = []
        for batch in values.paddedBatches(of: batchSize) { rows += try query(statement, arguments + batch) }
        return rows
    }

    /// Gives each of some rows its own value in an integer column, with far fewer round trips than rows.
    func update(
        _ table: String, set column: String, to values: [(some SQLConvertible, Int64)], where condition: String = "TRUE"
    ) throws(StoreError) {
        let size = 32
        let cases = (1...size).map { "WHEN $\($0) THEN CAST($\(size + $0) AS BIGINT)" }.joined(separator: " ")
        let sql =
            "UPDATE \(table) SET \(column) = CASE id \(cases) END WHERE id IN (\(placeholders(size))) AND \(condition)"
        for batch in values.paddedBatches(of: size) {
            _ = try execute(sql, batch.map { $0.0.sql } + batch.map { $0.1.sql })
        }
    }
}

/// Returns a list such as `$2, $3, $4`.
func placeholders(_ count: Int, from first: Int = 1) -> String {
    (first..<first + count).map { "$\($0)" }.joined(separator: ", ")
}

extension Array {
    /// The elements in consecutive batches, of which only the last may be smaller.
    func batches(of size: Int) -> some Sequence<[Element]> {
        stride(from: 0, to: count, by: size).lazy.map { Array(self[$0..<Swift.min($0 + size, count)]) }
    }

    /// Batches of one size, which can share a prepared statement. The last is filled up with its first element.
    func paddedBatches(of size: Int) -> some Sequence<[Element]> {
        batches(of: size).lazy.map { $0 + repeatElement($0[0], count: size - $0.count) }
    }
}
