internal import QuorumCore

/// One row of a query result. Its columns are read from left to right.
///
/// Decode a whole row as one value or as a tuple. Records and single columns can be mixed:
///
///     let row = try db.one("SELECT \(User.columns), a.password_hash FROM account a WHERE a.id = $1", id)
///     let (user, passwordHash) = try row.decode(User.self, String.self)
///
/// `decode` throws unless it reads every column, so a query that gets out of step with its reader fails on first use.
struct Row: Sendable {
    /// Columns that are converted only when they are read. Their row never leaves the call that lends it.
    private enum Borrowed {
        case statement(OpaquePointer)
        case packed(UnsafePointer<PackedValue>)
    }

    /// The values of the whole result in row-major order. Rows share this array to avoid an allocation per row.
    private let storage: [SQLValue]
    /// If set, columns are read from here instead.
    nonisolated(unsafe) private var borrowed: Borrowed?
    private let indices: Range<Int>
    /// The index in `storage` of the next column to read.
    private var cursor: Int

    /// Splits the values of a result, in row-major order, into rows.
    static func rows(of values: [SQLValue], width: Int) -> [Row] {
        guard width > 0 else { return [] }
        return stride(from: 0, to: values.count, by: width).map {
            Row(storage: values, indices: $0..<$0 + width, cursor: $0)
        }
    }

    /// The current row of an SQLite statement.
    static func current(of statement: OpaquePointer, width: Int) -> Row {
        Row(storage: [], borrowed: .statement(statement), indices: 0..<width, cursor: 0)
    }

    /// A row of `PackedRows`.
    static func packed(_ columns: UnsafePointer<PackedValue>, width: Int) -> Row {
        Row(storage: [], borrowed: .packed(columns), indices: 0..<width, cursor: 0)
    }

    /// All columns, read or not.
    var values: some Collection<SQLValue> { indices.lazy.map(value) }

    @inline(__always)
    private func value(at index: Int) -> SQLValue {
        switch borrowed {
        case .statement(let statement): SQLValue(column: index, of: statement)
        case .packed(let columns): columns[index].value
        case nil: storage[index]
        }
    }
}

// MARK: Reading column by column

extension Row {
    /// Reads a value and advances past its columns.
    ///
    /// Never call this on only one side of a condition, `&&` or `??`: all later columns would shift. Read an optional
    /// instead, or call `skip(_:)` on the other side.
    mutating func next<Value: RowDecodable>(_ type: Value.Type = Value.self) throws(StoreError) -> Value {
        try Value(row: &self)
    }

    /// Reads the next column and converts it.
    mutating func nextColumn<Value: ColumnValue>() throws(StoreError) -> Value {
        guard cursor < indices.upperBound else { throw widthMismatch }
        guard let value = Value(sql: value(at: cursor)) else { throw typeMismatch(expected: Value.self) }
        cursor += 1
        return value
    }

    var isNextNull: Bool {
        guard cursor < indices.upperBound else { return false }
        switch borrowed {
        case .statement(let statement): return SQLValue.isNull(column: cursor, of: statement)
        case .packed(let columns): return columns[cursor].isNull
        case nil: return if case .null = storage[cursor] { true } else { false }
        }
    }

    mutating func skip(_ columnCount: Int) { cursor += columnCount }

    private var widthMismatch: StoreError {
        StoreError(.corrupt, "A query returned \(indices.count) columns, but a different number was expected.")
    }

    private func typeMismatch(expected: Any.Type) -> StoreError {
        StoreError(
            .corrupt, "Column \(cursor - indices.lowerBound) of a row holds \(value(at: cursor)); expected \(expected)."
        )
    }
}

// MARK: Decoding a whole row

// These are overloads because a version with a parameter pack took twice as long.
extension Row {
    func decode<Value: RowDecodable>(_ type: Value.Type = Value.self) throws(StoreError) -> Value {
        try decode { (row) throws(StoreError) in try row.next(type) }
    }

    func decode<A: RowDecodable, B: RowDecodable>(_ a: A.Type, _ b: B.Type) throws(StoreError) -> (A, B) {
        try decode { (row) throws(StoreError) in try (row.next(a), row.next(b)) }
    }

    func decode<A: RowDecodable, B: RowDecodable, C: RowDecodable>(
        _ a: A.Type, _ b: B.Type, _ c: C.Type
    ) throws(StoreError) -> (A, B, C) {
        try decode { (row) throws(StoreError) in try (row.next(a), row.next(b), row.next(c)) }
    }

    func decode<A: RowDecodable, B: RowDecodable, C: RowDecodable, D: RowDecodable>(
        _ a: A.Type, _ b: B.Type, _ c: C.Type, _ d: D.Type
    ) throws(StoreError) -> (A, B, C, D) {
        try decode { (row) throws(StoreError) in try (row.next(a), row.next(b), row.next(c), row.next(d)) }
    }

    /// Decodes all unread columns with a closure, for values that need more than the row itself.
    func decode<Value>(with read: (inout Row) throws(StoreError) -> Value) throws(StoreError) -> Value {
        var row = self
        let value = try read(&row)
        guard row.cursor == indices.upperBound else { throw widthMismatch }
        return value
    }
}

extension [Row] {
    func decodeAll<Value: RowDecodable>(_ type: Value.Type = Value.self) throws(StoreError) -> [Value] {
        try map { (row) throws(StoreError) in try row.decode(type) }
    }

    func decodeAll<Value>(with read: (inout Row) throws(StoreError) -> Value) throws(StoreError) -> [Value] {
        try map { (row) throws(StoreError) in try row.decode(with: read) }
    }

    func decodeAll<A: RowDecodable, B: RowDecodable>(_ a: A.Type, _ b: B.Type) throws(StoreError) -> [(A, B)] {
        try map { (row) throws(StoreError) in try row.decode(a, b) }
    }

    /// Decodes rows of a key followed by a value, and collects each key's values in the order of the rows.
    func decodeGroups<Key: RowDecodable & Hashable, Value: RowDecodable>() throws(StoreError) -> [Key: [Value]] {
        var groups: [Key: [Value]] = [:]
        for row in self {
            let (key, value) = try row.decode(Key.self, Value.self)
            groups[key, default: []].append(value)
        }
        return groups
    }

    /// Decodes rows of a key followed by a value. If a key repeats, the last row wins.
    func decodeDictionary<Key: RowDecodable & Hashable, Value: RowDecodable>() throws(StoreError) -> [Key: Value] {
        var dictionary = [Key: Value](minimumCapacity: count)
        for row in self {
            let (key, value) = try row.decode(Key.self, Value.self)
            dictionary[key] = value
        }
        return dictionary
    }
}
