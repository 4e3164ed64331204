internal import QuorumCore

/// Builds columns from JSON rows, matching values by object key or by array position.
struct JSONRowBuilder {
    /// Rows read so far.
    private(set) var count = 0
    /// The number of rows already returned by `takeRows()`.
    private var taken = 0
    private var columns: [JSONColumnBuilder] = []
    private var positions: [String: Int] = [:]
    private var lines = RowLines()
    private var keyBuffer: [UInt8] = []
    /// The column names if rows are arrays or scalars; empty for objects.
    private let names: [[UInt8]]
    private let options: TableOptions

    init(_ options: TableOptions, names: [String] = []) {
        self.options = options
        self.names = names.map { Array($0.utf8) }
    }

    /// Whether a pending column was converted from doubles to text.
    var hasDoublesAsText: Bool { columns.contains { $0.hasDoublesAsText } }

    /// Reads the object at the cursor as a row. Columns are ordered by the first appearance of their key.
    mutating func readObject(_ cursor: inout JSONCursor, line: Int) throws(JSONError) {
        guard cursor.peek == UInt8(ascii: "{") else {
            throw JSONError("this is not a JSON object; write one object per line")
        }
        var expected = 0
        var buffer = exchange(&keyBuffer, with: [])
        defer { keyBuffer = buffer }
        try cursor.forEachMember(keyBuffer: &buffer) { (cursor, key) throws(JSONError) in
            let index = position(of: key, expected: expected)
            guard columns[index].count <= count - taken else {
                throw JSONError("the key '\(columns[index].name)' occurs twice; keep one")
            }
            columns[index].fill(to: count - taken)
            try columns[index].read(&cursor)
            expected = index + 1
        }
        endRow(line: line)
    }

    /// Reads the array at the cursor as a row.
    mutating func readArray(_ cursor: inout JSONCursor, line: Int) throws(JSONError) {
        guard cursor.peek == UInt8(ascii: "[") else {
            throw JSONError("this row is not an array like the previous ones; use the same form for all rows")
        }
        if columns.isEmpty { columns = namedColumns }
        var index = 0
        try cursor.forEachElement { (cursor) throws(JSONError) in
            guard index < columns.count else {
                throw JSONError("the array has more values than the \(columns.count) columns")
            }
            try columns[index].read(&cursor)
            index += 1
        }
        guard index == columns.count else {
            throw JSONError("the array has \(index) values, but there are \(columns.count) columns")
        }
        endRow(line: line)
    }

    /// Reads the value at the cursor as a row of one column.
    mutating func readValue(_ cursor: inout JSONCursor, line: Int) throws(JSONError) {
        if columns.isEmpty { columns = namedColumns }
        try columns[0].read(&cursor)
        endRow(line: line)
    }

    mutating func reserve(_ factor: Int) {
        for index in columns.indices { columns[index].reserve(factor) }
    }

    mutating func skipBlankLine(_ line: Int) { lines.skip(SkippedLines(.blank, line: line)) }

    /// Returns the rows read since the last call, with a column for each key they use.
    mutating func takeRows() -> Table {
        let table = Table(columns: columns.map { $0.finish() }, lines: lines)
        columns = []
        positions = [:]
        lines = RowLines()
        taken = count
        return table
    }

    private var namedColumns: [JSONColumnBuilder] {
        names.map {
            JSONColumnBuilder(key: $0, tracksOffsets: options.tracksOffsets(of: String(decoding: $0, as: UTF8.self)))
        }
    }

    private mutating func endRow(line: Int) {
        for index in columns.indices { columns[index].fill(to: count - taken + 1) }
        lines.append(row: count - taken, line: line)
        count += 1
    }

    /// - Parameter expected: the index to try first. Most objects repeat the previous key order, which avoids hashing.
    private mutating func position(of key: [UInt8], expected: Int) -> Int {
        let isExpected =
            expected < columns.count
            && key.withUnsafeBytes { key in columns[expected].key.withUnsafeBytes { $0.hasBytes(of: key) } }
        if isExpected { return expected }
        let name = String(decoding: key, as: UTF8.self)
        if let known = positions[name] { return known }
        positions[name] = columns.count
        columns.append(JSONColumnBuilder(key: key, tracksOffsets: options.tracksOffsets(of: name)))
        return columns.count - 1
    }
}
