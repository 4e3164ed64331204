internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// Finds the spans in one batch of a file: many in each row of OTLP, or one in each row of a flat table.
struct SpanTable {
    /// The lists of OTLP that hold spans or log records, or lists of those. The reader of JSON may have entered the first.
    private static let envelopes: Set = [
        "resourcespans", "scopespans", "instrumentationlibraryspans", "spans", "resourcelogs", "scopelogs",
        "logrecords",
    ]
    private static let innermost: Set = ["spans", "logrecords"]

    let table: Table
    private let envelopes: [Column]
    private let columns: [(key: SpanValues.Key, column: Column)]

    init(_ table: Table) {
        self.table = table
        // A column `spans` alone is more likely one of marked texts.
        envelopes = table.columns.filter {
            Self.envelopes.subtracting(Self.innermost).contains(SpanValues.plain($0.name))
        }
        columns = table.columns.compactMap { column in SpanValues.key(ofColumn: column.name).map { ($0, column) } }
    }

    var isOTLP: Bool { !envelopes.isEmpty }

    /// The names of the columns that a chat replaces.
    var chatColumns: [String] {
        columns.filter { [.input, .output, .inputMessages, .outputMessages, .system, .tools].contains($0.key) }
            .map(\.column.name)
    }

    /// The names of the columns that hold all attributes or events of a span, and so its messages once more.
    var attributeColumns: [String] {
        columns.filter { [.attributes, .events].contains($0.key) && $0.column.name != "context" }.map(\.column.name)
    }

    /// Calls `body` with each span of a row, in the order of the file.
    func forEachSpan(in row: Int, _ body: (SpanValues) -> Void) {
        guard isOTLP else {
            guard !table.isEmpty(row: row) else { return }
            var values = SpanValues()
            for (key, column) in columns {
                if let cell = column.cell(row) { values.add(cell, as: key) }
            }
            return body(values)
        }
        for column in envelopes {
            var cell = column.cell(row) ?? ""
            cell.withUTF8 { bytes in
                var cursor = JSONCursor(bytes)
                // The table's reader has validated the JSON. A cell of another kind has no spans.
                try? Self.readList(&cursor, holdsSpans: false, depth: 0, body)
            }
        }
    }

    /// Walks the envelopes without copying them, since one may hold the whole file.
    private static func readList(
        _ cursor: inout JSONCursor, holdsSpans: Bool, depth: Int, _ body: (SpanValues) -> Void
    ) throws(JSONError) {
        guard cursor.peek == UInt8(ascii: "["), depth < 3 else { return try cursor.skipValue() }
        try cursor.forEachElement { (cursor) throws(JSONError) in
            guard holdsSpans || cursor.peek != UInt8(ascii: "{") else {
                return try cursor.forEachMember { (cursor, key) throws(JSONError) in
                    let name = SpanValues.plain(String(decoding: key, as: UTF8.self))
                    guard envelopes.contains(name) else { return try cursor.skipValue() }
                    try readList(&cursor, holdsSpans: innermost.contains(name), depth: depth + 1, body)
                }
            }
            let start = cursor.position
            try cursor.skipValue()
            guard holdsSpans, let span = NestedCell(UnsafeRawBufferPointer(cursor.slice(from: start))) else { return }
            var values = SpanValues()
            values.add(membersOf: span)
            body(values)
        }
    }
}
