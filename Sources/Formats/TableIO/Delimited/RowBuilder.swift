internal import QuorumCore

/// Collects parsed cells into columns and validates each row.
struct RowBuilder {
    private let path: String
    private let layout: TableLayout
    private let allowsRaggedRows: Bool
    private var columns: [TextColumnBuilder]
    private var rows = 0
    /// The number of rows already returned by `takeRows`.
    private var takenRows = 0
    /// The source lines of the pending rows.
    private var lines = RowLines()
    /// The lines below the header that are not rows.
    private(set) var skipped: [SkippedLines] = []
    /// The last line that has been read.
    private(set) var lastLine = 0
    /// The number of finished cells in the current row.
    private(set) var cell = 0
    /// Whether the current row has a non-blank cell beyond the last column.
    private(set) var hasExtraCell = false
    /// The number of rows with extra cells.
    private var longRows = 0
    private var shortRows = ShortRows()
    /// Whether a trailing unnamed column has a value.
    private var hasUnnamedCells = false
    /// Whether the first column is unnamed and has had no value so far, in which case it is dropped.
    private var startsEmpty: Bool
    private var isAfterBlank = false
    /// Pending blank lines in a single-column table. They become rows if more rows follow.
    private var blankLines = 0
    /// Suspected footnotes, and the error to throw if more rows follow them.
    private var footnotes: (error: TableError, count: Int)?

    init(path: String, _ layout: TableLayout, _ options: TableOptions) {
        self.path = path
        self.layout = layout
        allowsRaggedRows = options.allowsRaggedRows
        startsEmpty = layout.startsEmpty
        columns = layout.names.map { TextColumnBuilder(tracksOffsets: options.tracksOffsets(of: $0)) }
    }

    /// Reserves capacity for `factor` times the current size.
    mutating func reserve(_ factor: Double) {
        for index in columns.indices { columns[index].reserve(factor) }
    }

    /// The number of cells in a whole row.
    var width: Int { columns.count }

    // MARK: - Cells

    /// Counts a separator in the current cell. Returns nil if the cell has no line break.
    mutating func separatorsInMultilineCell(_ separator: UInt8) -> Int? {
        // The text of a cell beyond the last column is not kept.
        guard cell < columns.count else { return nil }
        let text = columns[cell].openCell
        return text.contains(where: \.endsLine) ? text.count { $0 == separator } : nil
    }

    /// - Parameter offset: the offset of `bytes` in the text.
    mutating func append(_ bytes: UnsafeBufferPointer<UInt8>, at offset: Int) {
        if cell < columns.count {
            columns[cell].append(bytes, at: offset)
        } else if !hasExtraCell {
            hasExtraCell = bytes.contains { $0 != .space }
        }
    }

    /// Restores the quotes around the current cell's content. `quotes` has their offsets in the text.
    mutating func quoteCell(_ quotes: Range<Int>) {
        if cell < columns.count { columns[cell].quoteOpenCell(quotes) }
    }

    /// - Parameters:
    ///   - offset: the end of the cell in the text.
    ///   - isASCII: whether UTF-8 validation can be skipped.
    ///   - line: the line on which the row starts.
    mutating func endCell(isNull: Bool, at offset: Int, isASCII: Bool, line: Int) throws(TableError) {
        if cell < columns.count {
            if !isASCII, !columns[cell].openCellIsUTF8 {
                throw error(
                    .encoding, "column \(cell + 1) '\(layout.names[cell])' is not UTF-8; save the file as UTF-8", line)
            }
            columns[cell].endCell(isNull: isNull, at: offset)
        }
        cell += 1
    }

    // MARK: - Rows

    /// Whether a row that has all its cells is simply appended.
    var takesSimpleRows: Bool { cell == 0 && footnotes == nil }

    /// - Parameter line: That of the first row. Each row is one line.
    mutating func append(_ run: SimpleRows, in text: UnsafeRawBufferPointer, line: Int) {
        for column in columns.indices { columns[column].append(column, of: run, in: text) }
        lines.append(row: rows - takenRows, line: line)
        rows += run.count
        lastLine = line + run.count - 1
        isAfterBlank = false
    }

    mutating func endRow(isQuoted: Bool, line: Int, lastLine: Int) throws(TableError) {
        self.lastLine = lastLine
        if cell == layout.headerCells.count, repeatsHeader() {
            for column in 0..<cell { columns[column].removeLast() }
            skipped.add(SkippedLines(.repeatedHeader, line..<lastLine + 1))
            cell = 0
            return
        }
        if cell != columns.count || cell == 1 || footnotes != nil {
            guard try isRow(isQuoted: isQuoted, line) else {
                cell = 0
                hasExtraCell = false
                return
            }
        }
        if blankLines > 0 { insertBlankLines(before: line) }
        lines.append(row: rows - takenRows, line: line)
        rows += 1
        cell = 0
        hasExtraCell = false
        isAfterBlank = false
    }

    /// Files that are concatenated keep their headers, and their byte order marks.
    private mutating func repeatsHeader() -> Bool {
        for column in 1..<cell where !columns[column].lastEquals(layout.headerCells[column]) { return false }
        let first = layout.headerCells[0]
        return columns[0].lastEquals(first) || columns[0].lastEquals(TextSniffer.byteOrderMark + first)
    }

    /// Whether the current cells form a data row. Blank lines and footnotes are removed from the columns.
    private mutating func isRow(isQuoted: Bool, _ line: Int) throws(TableError) -> Bool {
        if cell == 1, columns.count > 1, !isQuoted, columns[0].lastIsBlank {
            columns[0].removeLast()
            skipped.add(SkippedLines(.blank, line: line))
            isAfterBlank = true
            return false
        }
        if cell == 1, columns.count == 1, !isQuoted, columns[0].lastIsNull {
            columns[0].removeLast()
            blankLines += 1
            return false
        }
        if !allowsRaggedRows, hasExtraCell || cell < layout.namedCount {
            if isFootnote {
                for column in 0..<min(cell, columns.count) { columns[column].removeLast() }
                footnotes = (footnotes?.error ?? raggedRow(rows, cells: cell, line), (footnotes?.count ?? 0) + 1)
                skipped.add(SkippedLines(.footnote, line..<lastLine + 1))
                return false
            }
            if hasExtraCell { throw footnotes?.error ?? raggedRow(rows, cells: cell, line) }
            // Mechanical Turk's header ends in two columns for the requester to fill in.
            let isComplete = cell >= layout.namedCount - 2 && layout.names.suffix(2) == ["Approve", "Reject"]
            if !isComplete { shortRows.add(row: rows, cells: cell, of: layout.namedCount, line: line) }
        }
        if let footnotes { throw footnotes.error }
        for column in min(cell, columns.count)..<columns.count { columns[column].appendMissingCell() }
        if hasExtraCell { longRows += 1 }
        return true
    }

    /// Whether the row is a footnote: it follows a blank line or a horizontal rule, and any first separator is followed
    /// by a space.
    private var isFootnote: Bool {
        mutating get {
            isAfterBlank = isAfterBlank || cell == 1 && columns[0].lastIsRule
            return rows > 0 && (isAfterBlank || footnotes != nil) && (cell == 1 || columns[1].text(-1).first == " ")
        }
    }

    private func raggedRow(_ row: Int, cells: Int, _ line: Int) -> TableError {
        error(
            .ragged,
            "\(cells) field\(plural: cells) where \(Message(layout.hasHeader ? "the header has" : "other rows have")) "
                + "\(columns.count); quote fields that hold the separator, or fill in what is missing", line, row: row)
    }

    private mutating func insertBlankLines(before line: Int) {
        columns[0].insertNulls(blankLines)
        lines.append(row: rows - takenRows, line: line - blankLines)
        rows += blankLines
        blankLines = 0
    }

    /// Returns the pending rows except the last `held`, without unnamed outer columns that have been empty so far.
    mutating func takeRows(held: Int) -> (columns: [Column], lines: RowLines) {
        let count = max(rows - takenRows - held, 0)
        var rest = RowLines()
        for row in count..<rows - takenRows { rest.append(row: row - count, line: lines.line(of: row) ?? 0) }
        defer { lines = rest }
        takenRows += count
        var batch: [Column] = []
        for (index, name) in layout.names.enumerated() { batch.append(columns[index].take(count, name: name)) }
        hasUnnamedCells = hasUnnamedCells || batch[layout.namedCount...].contains(where: \.hasValues)
        if !hasUnnamedCells { batch.removeLast(batch.count - layout.namedCount) }
        startsEmpty = startsEmpty && !batch[0].hasValues
        if startsEmpty { batch.removeFirst() }
        return (batch, lines)
    }

    /// Drops trailing totals and footnotes, and returns notes about all irregular or skipped rows.
    mutating func finish() throws(TableError) -> [TableNote] {
        let last = columns.count > 1 ? min(rows - takenRows, TableFooter.rowCount) : 0
        let footer = TableFooter((0..<last).reversed().map { row in columns.map { $0.text(-1 - row) } })
        let noteCount = allowsRaggedRows ? 0 : footer.noteCount
        shortRows.removeLast(noteCount, of: rows)
        skipped.add(SkippedLines(.blank, lastLine + 1 - blankLines..<lastLine + 1))
        removeLast(noteCount, as: .footnote)
        if let row = shortRows.uneven(in: rows) { throw raggedRow(row.row, cells: row.cells, row.line) }
        var notes: [TableNote] = []
        if shortRows.count > 0 {
            notes.append(
                .shortRows(
                    shortRows.count, firstLine: shortRows.first.line, hasHeader: layout.hasHeader,
                    areTorn: shortRows.areTorn(in: rows, of: layout.namedCount)))
        }
        if longRows > 0 { notes.append(.longRows(longRows)) }
        let headers = skipped.filter { $0.reason == .repeatedHeader }.flatMap(\.lines)
        if let first = headers.first { notes.append(.repeatedHeaders(headers.count, firstLine: first)) }
        let footnoteCount = noteCount + (footnotes?.count ?? 0)
        if footnoteCount > 0 { notes.append(.textBelow(footnoteCount)) }
        if footer.hasTotals {
            removeLast(footer.emptyCount, as: .emptyRow)
            notes.append(.totals(line: lines.line(of: rows - takenRows - 1) ?? 0))
            removeLast(1, as: .totals)
        }
        return notes
    }

    private mutating func removeLast(_ count: Int, as reason: SkippedLines.Reason) {
        for _ in 0..<count {
            for index in columns.indices { columns[index].removeLast() }
            rows -= 1
            guard let start = lines.line(of: rows - takenRows) else { continue }
            let next = skipped.lastIndex { $0.lines.lowerBound < start }.map { $0 + 1 } ?? 0
            let end = next < skipped.count ? skipped[next].lines.lowerBound : lastLine + 1
            skipped.insert(SkippedLines(reason, start..<end), at: next)
        }
    }

    /// - Parameter row: zero-based; nil for the current row.
    func error(_ code: TableError.Code, _ problem: Message, _ line: Int, row: Int? = nil) -> TableError {
        let row = (row ?? rows) + 1
        return TableError(code, path, "line \(line) (row \(row)): \(problem)", row: row)
    }
}
