internal import CByteScans

/// A run of rows that need no unescaping and have one cell for each column. Most files have no others, and such rows
/// can be copied a column at a time.
struct SimpleRows {
    /// A run's text and cells should stay in the processor's cache.
    private static let maxCells = 1 << 14
    /// With a power of two, the columns would compete for the same lines of the cache.
    private static let maxRows = 248
    private static let maxBytes = 1 << 18

    var syntax: RowSyntax
    private let width: Int
    private let header: [[UInt8]]
    private var cells: [CellSpan]
    private var rowEnds: [Int32]
    /// The number of rows that `cells` has room for in each column.
    private var limit = 0
    private(set) var count = 0

    /// Returns nil if the dialect or the layout always needs the tokenizer's state machine.
    init?(_ dialect: DelimitedDialect, _ layout: TableLayout) {
        guard layout.names.count > 1, !dialect.isPadded, dialect.separator < 0x80, !dialect.separator.endsLine else {
            return nil
        }
        syntax = RowSyntax(dialect)
        width = layout.names.count
        header = layout.headerCells
        rowEnds = Array(repeating: 0, count: max(16, min(Self.maxRows, Self.maxCells / width)))
        cells = Array(repeating: CellSpan(), count: rowEnds.count * width)
    }

    var byteCount: Int { count == 0 ? 0 : Int(rowEnds[count - 1]) }

    /// Finds the run at the start of `text`, which may be empty.
    mutating func find(in text: UnsafeRawBufferPointer) {
        // Runs grow gradually, so that little is scanned in vain if they are often cut short.
        limit = min(rowEnds.count, 4 * count + 4)
        count = scan_simple_rows(
            text.baseAddress, Int32(min(text.count, Self.maxBytes)), syntax, width, limit, &cells, &rowEnds)
        if header.count == width, let row = (0..<count).first(where: { mayRepeatHeader($0, in: text) }) { count = row }
        if !scan_is_utf8(text.baseAddress, byteCount) { count = 0 }
    }

    @inline(__always)
    subscript(row: Int, column: Int) -> Range<Int> {
        let cell = cells[column &* limit &+ row]
        return Range(uncheckedBounds: (Int(cell.start), Int(cell.end)))
    }

    private func mayRepeatHeader(_ row: Int, in text: UnsafeRawBufferPointer) -> Bool {
        (1..<width).allSatisfy {
            self[row, $0].count == header[$0].count && text[self[row, $0]].elementsEqual(header[$0])
        }
    }
}

extension RowSyntax {
    init(_ dialect: DelimitedDialect) {
        self.init(
            separator: dialect.separator, quote: dialect.quote, escape: CellScanner(dialect).escape,
            has_quoting: dialect.quoting != .literal)
    }
}
