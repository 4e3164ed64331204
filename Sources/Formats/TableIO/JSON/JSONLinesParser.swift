internal import QuorumCore

/// Parses JSON Lines one line at a time.
struct JSONLinesParser {
    private let path: String
    /// Lines read so far.
    private(set) var line = 0
    /// The offset of the next line in the text.
    private var offset = 0
    private var isStart: Bool
    private var records: JSONRowBuilder

    /// - Parameter isStart: whether the first line consumed is the first line of the file.
    init(path: String, isStart: Bool = true, options: TableOptions = TableOptions()) {
        self.path = path
        self.isStart = isStart
        records = JSONRowBuilder(options)
    }

    /// Rows read so far.
    var rows: Int { records.count }

    /// Whether a pending column was converted from doubles to text.
    var hasDoublesAsText: Bool { records.hasDoublesAsText }

    /// - Parameter bytes: a line without its line feed.
    mutating func consume(_ bytes: UnsafeBufferPointer<UInt8>) throws(TableError) {
        line += 1
        var cursor = JSONCursor(bytes, offset: offset)
        offset += bytes.count + 1
        if isStart {
            isStart = false
            if let problem = TextSniffer.problem(with: bytes) { throw TableError(.encoding, path, problem) }
            if bytes.starts(with: TextSniffer.byteOrderMark) { cursor.position = TextSniffer.byteOrderMark.count }
        }
        cursor.skipWhitespace()
        if cursor.isAtEnd { return records.skipBlankLine(line) }
        let row = rows + 1
        do {
            try records.readObject(&cursor, line: line)
            try checkEnd(&cursor)
        } catch {
            throw TableError(
                error.isEncoding ? .encoding : .malformed, path,
                "line \(line) (row \(row)), byte \(cursor.position + 1): \(error.message)", row: row)
        }
    }

    /// Reserves room for `factor` times as much text.
    mutating func reserve(_ factor: Int) { records.reserve(factor) }

    mutating func finish() throws(TableError) -> Table {
        guard rows > 0 else { throw TableError(.empty, path, "there are no rows; write one JSON object per line") }
        return takeRows()
    }

    /// Returns the rows read since the last call, with a column for each key they use.
    mutating func takeRows() -> Table { records.takeRows() }

    /// Allows a trailing comma, as left over when the lines were cut from an array.
    private func checkEnd(_ cursor: inout JSONCursor) throws(JSONError) {
        cursor.skipWhitespace()
        if cursor.peek == .comma {
            cursor.position += 1
            cursor.skipWhitespace()
        }
        guard cursor.isAtEnd else { throw JSONError("more text follows the object; write one object per line") }
    }
}
