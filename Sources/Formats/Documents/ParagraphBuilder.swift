/// A paragraph, heading, list item or table row of a document, without white space around it.
struct Paragraph {
    var kind: TextBlock.Kind
    var utf8: [UInt8]
    var pages: [PageMark] = []
}

/// Collects paragraphs from the events of a markup parser.
struct ParagraphBuilder {
    /// The kind of the paragraph that is being written.
    var kind = TextBlock.Kind.paragraph
    private(set) var paragraphs: [Paragraph] = []

    private var text: [UInt8] = []
    /// For each open table row, the index of each column's first paragraph.
    private var rows: [[Int]] = []
    /// For each open group of rows, the number of rows for which a merged cell still covers each column.
    private var rowSpans: [[Int: Int]] = []
    /// For each open table row, the further columns that its last cell covers.
    private var coveredColumns: [Int] = []
    /// The open superscripts and subscripts, outermost first, and where each begins in `text`.
    private var scripts: [(script: Script, start: Int)] = []

    /// A longer row holds prose, and the table only lays out the page.
    private static let maxRowBytes = 2000

    /// Merged cells add no columns beyond this, so that a small file cannot ask for a huge table.
    private static let maxMergedColumns = 100

    /// Runs of white space become one space, except in code. Soft hyphens are removed.
    mutating func append(_ bytes: some Sequence<UInt8>) {
        for byte in bytes where byte >= 0x20 || byte.isBlank {
            if byte == 0xAD, text.last == 0xC2 {
                text.removeLast()
            } else if kind == .code || !byte.isBlank {
                text.append(byte)
            } else if text.last?.isBlank == false {
                text.append(0x20)
            }
        }
    }

    /// Raises or lowers the text that follows. An empty list returns to the line.
    mutating func place(in wanted: [Script]) {
        let shared = zip(scripts, wanted).prefix { $0.script == $1 }.count
        while scripts.count > shared, let (script, start) = scripts.popLast() {
            let range = text[start...].trimmed.indices
            let written = script.written(
                inProse: String(decoding: text[range], as: UTF8.self), after: text[..<start].last)
            text.replaceSubrange(range, with: written.utf8)
        }
        scripts += wanted[shared...].map { ($0, text.count) }
    }

    /// A space keeps it apart from a number before it, as in `1 1/2`.
    mutating func append(formula: String) {
        place(in: [])
        if text.last.map("0123456789".utf8.contains) == true { text.append(0x20) }
        append(formula.utf8)
    }

    /// Two breaks in a row end the paragraph, as they do for a reader.
    mutating func breakLine() {
        place(in: [])
        guard kind != .code else { return text.append(0x0A) }
        if text.last == 0x20 { text.removeLast() }
        if text.last == 0x0A { endParagraph() } else if !text.isEmpty { text.append(0x0A) }
    }

    mutating func endParagraph() {
        place(in: [])
        defer { text = [] }
        var body = text[...].trimmed
        guard !String(decoding: body, as: UTF8.self).allSatisfy(\.isWhitespace) else { return }
        if kind == .code {
            let indent = text[..<body.startIndex].reversed().prefix { $0 == 0x20 || $0 == 0x09 }.count
            body = text[(body.startIndex - indent)..<body.endIndex]
        }
        paragraphs.append(Paragraph(kind: kind, utf8: Array(body)))
    }

    /// Adds text that stands outside of the flow, such as a text box.
    mutating func append(_ others: [Paragraph]) { paragraphs += others }

    /// Begins rows that a merged cell cannot reach beyond.
    mutating func beginRowGroup() { rowSpans.append([:]) }

    mutating func endRowGroup() { _ = rowSpans.popLast() }

    mutating func beginRow() {
        endParagraph()
        rows.append([])
        coveredColumns.append(0)
        guard let spans = rowSpans.popLast() else { return }
        rowSpans.append(spans.compactMapValues { $0 > 1 ? $0 - 1 : nil })
    }

    /// A merged cell's text stands in its first row and column. The other places that it covers are empty.
    mutating func beginCell(columnSpan: Int = 1, rowSpan: Int = 1) {
        endParagraph()
        guard let row = rows.indices.last else { return }
        let firstFree = min(rows[row].count + coveredColumns[row], Self.maxMergedColumns)
        while rows[row].count < firstFree || rowSpans.last?[rows[row].count] != nil {
            rows[row].append(paragraphs.count)
        }
        let column = rows[row].count
        rows[row].append(paragraphs.count)
        skipColumns(max(columnSpan, 1) - 1)
        guard rowSpan > 1, !rowSpans.isEmpty else { return }
        for covered in column...column + coveredColumns[row] where covered < Self.maxMergedColumns {
            rowSpans[rowSpans.count - 1][covered] = rowSpan
        }
    }

    /// Leaves columns empty before the row's next cell.
    mutating func skipColumns(_ count: Int) {
        if let row = rows.indices.last { coveredColumns[row] = min(max(count, 0), Self.maxMergedColumns) }
    }

    /// Joins the row's cells with tabs, if it is a row of data.
    mutating func endRow() {
        endParagraph()
        _ = coveredColumns.popLast()
        guard let starts = rows.popLast(), starts.count > 1, starts[0] < paragraphs.count else { return }
        let cells = zip(starts, starts.dropFirst() + [paragraphs.count]).map { paragraphs[$0..<$1] }
        guard cells.allSatisfy({ $0.count <= 3 && $0.allSatisfy { $0.kind != .table && $0.kind != .code } }) else {
            return
        }
        let texts = cells.map { $0.map(\.utf8).joined(separator: [0x20]).map { $0 == 0x0A ? 0x20 : $0 } }
        let row = Array(texts.joined(separator: [0x09]))
        guard row.count <= Self.maxRowBytes else { return }
        paragraphs.replaceSubrange(starts[0]..., with: [Paragraph(kind: .table, utf8: row)])
    }
}
