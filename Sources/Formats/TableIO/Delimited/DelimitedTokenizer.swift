internal import CByteScans
internal import QuorumCore

/// The state machine that splits delimited text into cells once the dialect and columns are known. It leaves
/// `SimpleRows` to a faster path.
///
/// Rows end with LF, CRLF or CR. Blank lines are skipped, except in single-column tables, where they are rows.
struct DelimitedTokenizer {
    private enum State {
        case cellStart
        case unquoted
        case quoted
        /// After a quote in a quoted cell, which either closes the cell or starts a doubled quote.
        case quoteInQuoted
        /// After a backslash inside a quoted cell.
        case escape
    }

    private(set) var table: RowBuilder
    private(set) var dialect: DelimitedDialect
    /// For notes, which a report lists by split.
    private let fileName: String
    private var scanner: CellScanner
    private var simpleRows: SimpleRows?
    private var state = State.cellStart
    private var skipsLineFeed = false
    /// The current line number, and the lines on which the current row and quoted cell started.
    private var line: Int
    private var rowLine: Int
    private var quoteLine = 1
    /// The offset of the current chunk in the text.
    private var offset: Int
    /// The offsets of the cell's opening quote and of its latest quote or backslash.
    private var openingQuote = 0
    private var lastMark = 0
    /// Whether the current cell is quoted.
    private var isQuoted = false
    private var strayQuotes = StrayQuotes()
    /// The bitwise OR of the cell's bytes, used to skip UTF-8 validation for ASCII.
    private var seen: UInt64 = 0

    /// `line` and `offset` are the position of the first row in the text.
    init(
        path: String, _ dialect: DelimitedDialect, _ layout: TableLayout, line: Int, offset: Int = 0,
        options: TableOptions = TableOptions()
    ) {
        table = RowBuilder(path: path, layout, options)
        fileName = options.displayName ?? path
        self.offset = offset
        self.dialect = dialect
        scanner = CellScanner(dialect)
        if !layout.names.contains(where: options.tracksOffsets(of:)) { simpleRows = SimpleRows(dialect, layout) }
        self.line = line
        rowLine = line
    }

    /// Whether the next byte is the first of a cell.
    var isAtCellStart: Bool { state == .cellStart }

    /// Applies `quoting` from the next cell on.
    mutating func use(_ quoting: DelimitedDialect.Quoting) {
        dialect.quoting = quoting
        scanner = CellScanner(dialect)
        simpleRows?.syntax = RowSyntax(dialect)
    }

    mutating func reserve(_ factor: Double) { table.reserve(factor) }

    mutating func takeRows(held: Int) -> (columns: [Column], lines: RowLines) { table.takeRows(held: held) }

    mutating func consume(_ chunk: UnsafeBufferPointer<UInt8>) throws(TableError) {
        let raw = UnsafeRawBufferPointer(chunk)
        var position = 0
        while position < chunk.count {
            let byte = chunk[position]
            switch state {
            case .cellStart:
                if skipsLineFeed {
                    skipsLineFeed = false
                    if byte == .lineFeed {
                        position += 1
                        continue
                    }
                }
                if table.takesSimpleRows, readSimpleRows(in: raw, at: &position) { continue }
                if dialect.isPadded, byte == .space, table.cell > 0 || dialect.isIndented {
                    position += 1
                    continue
                }
                seen = 0
                isQuoted = byte == dialect.quote && dialect.quoting != .literal
                state = isQuoted ? .quoted : .unquoted
                if isQuoted {
                    quoteLine = line
                    openingQuote = offset + position
                    position += 1
                }
            case .unquoted:
                let end = scanner.endOfPlain(raw, from: position, seen: &seen)
                table.append(UnsafeBufferPointer(rebasing: chunk[position..<end]), at: offset + position)
                position = end
                if position < chunk.count {
                    try endCell(before: chunk[position], at: offset + position)
                    position += 1
                }
            case .quoted:
                let end = scanner.endOfQuoted(raw, from: position, seen: &seen, lines: &line)
                table.append(UnsafeBufferPointer(rebasing: chunk[position..<end]), at: offset + position)
                position = end
                if position < chunk.count {
                    lastMark = offset + position
                    state = chunk[position] == dialect.quote ? .quoteInQuoted : .escape
                    position += 1
                }
            case .quoteInQuoted:
                if byte == dialect.quote {
                    table.append(UnsafeBufferPointer(rebasing: chunk[position..<position + 1]), at: lastMark)
                    state = .quoted
                } else if byte == dialect.separator || byte.endsLine {
                    try endCell(before: byte, at: lastMark)
                } else if dialect.quoting == .lenient || !dialect.isPadded || byte != .space {
                    continueAfterStrayQuote(at: offset + position)
                    continue
                }
                position += 1
            case .escape:
                // A backslash before any other character is literal.
                let isEscaped = byte == dialect.quote || byte == .backslash
                if !isEscaped { appendBackslash() }
                table.append(
                    UnsafeBufferPointer(rebasing: chunk[position..<position + 1]),
                    at: isEscaped ? lastMark : offset + position)
                if byte == .lineFeed { line += 1 }
                seen |= UInt64(byte)
                position += 1
                state = .quoted
            }
        }
        offset += chunk.count
    }

    /// Ends the last row and returns notes about irregular or skipped rows.
    mutating func finish() throws(TableError) -> [TableNote] {
        switch state {
        case .quoted, .escape:
            throw table.error(.malformed, "the quote opened on line \(quoteLine) is never closed; close it", rowLine)
        case .cellStart where table.cell == 0: break
        case .cellStart:
            isQuoted = false
            seen = 0
            try endCell(before: .lineFeed, at: offset)
        case .unquoted: try endCell(before: .lineFeed, at: offset)
        case .quoteInQuoted: try endCell(before: .lineFeed, at: lastMark)
        }
        return try table.finish() + strayQuoteNotes
    }

    /// - Returns: Whether there were any.
    private mutating func readSimpleRows(in chunk: UnsafeRawBufferPointer, at position: inout Int) -> Bool {
        let text = UnsafeRawBufferPointer(rebasing: chunk[position...])
        simpleRows?.find(in: text)
        guard let run = simpleRows, run.count > 0 else { return false }
        table.append(run, in: text, line: line)
        line += run.count
        rowLine = line
        position += run.byteCount
        return true
    }

    private mutating func appendBackslash() {
        withUnsafePointer(to: UInt8.backslash) {
            table.append(UnsafeBufferPointer(start: $0, count: 1), at: lastMark)
        }
    }

    /// Ends the cell, and also the row if `byte` is a line break.
    private mutating func endCell(before byte: UInt8, at end: Int) throws(TableError) {
        try table.endCell(isNull: !isQuoted, at: end, isASCII: seen & CellScanner.highBits == 0, line: rowLine)
        state = .cellStart
        if byte == dialect.separator { return }
        if strayQuotes.isInCurrentRow { try endRowWithStrayQuote() }
        try table.endRow(isQuoted: isQuoted, line: rowLine, lastLine: line)
        line += 1
        rowLine = line
        skipsLineFeed = byte == .carriageReturn
    }

    // MARK: - Stray quotes

    /// Reads the rest of the cell as unquoted text, as pandas does. `position` is the offset of that text.
    private mutating func continueAfterStrayQuote(at position: Int) {
        strayQuotes.add(line: line, enclosedSeparators: table.separatorsInMultilineCell(dialect.separator))
        if dialect.quoting == .lenient {
            table.quoteCell(openingQuote..<lastMark)
        } else {
            // The spaces after the quote were skipped as padding.
            [UInt8](repeating: .space, count: position - lastMark - 1).withUnsafeBufferPointer {
                if !$0.isEmpty { table.append($0, at: lastMark + 1) }
            }
        }
        state = .unquoted
    }

    /// Refuses a row that its stray quote has made too long, or has joined with other rows.
    private mutating func endRowWithStrayQuote() throws(TableError) {
        strayQuotes.endRow(cells: table.cell, of: table.width, line: rowLine)
        guard dialect.quoting != .lenient, table.hasExtraCell || strayQuotes.swallowingLine != nil else { return }
        throw table.error(.malformed, "text follows the closing quote; double any quote inside a field", rowLine)
    }

    /// With lenient quoting, the cells keep their quotes, so only the loss of rows needs a note.
    private var strayQuoteNotes: [TableNote] {
        if let line = strayQuotes.swallowingLine { return [.swallowedRows(line: line, file: fileName)] }
        guard strayQuotes.rows > 0, dialect.quoting != .lenient else { return [] }
        return [.strayQuotes(strayQuotes.rows, firstLine: strayQuotes.firstLine, file: fileName)]
    }
}
