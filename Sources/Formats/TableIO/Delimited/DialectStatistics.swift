internal import QuorumCore

/// Statistics about a sample's rows and quotes under one candidate dialect.
struct DialectStatistics {
    /// How consistent the row lengths are.
    enum Regularity: Int, Comparable {
        case none
        /// Most rows agree, but not the first, which may be a title or a short header.
        case partial
        /// The first row has as many cells as most others.
        case mostly
        case full

        static func < (first: Self, second: Self) -> Bool { first.rawValue < second.rawValue }
    }

    /// The number of cells in each non-blank row.
    private(set) var rows: [Int] = []
    /// Cells that start with a quote.
    private(set) var quotedCells = 0
    /// The offset of the first cell that starts with a quote.
    private(set) var firstQuotedCell: Int?
    /// Cells that start with a quote and reach the end of an incomplete sample.
    private(set) var cutOffCells = 0
    /// Line breaks inside quotes.
    private(set) var quotedLineBreaks = 0
    private(set) var hasEscapedQuotes = false
    private(set) var quotesHeader = false

    /// The row of each cell that starts with a quote but does not end with one. Only filled with literal quoting.
    private var unclosedCellRows: [Int] = []
    /// The bytes between each pair of quotes. Empty with literal quoting.
    private var quotedRanges: [Range<Int>] = []
    /// Separators inside quotes.
    private var embeddedSeparators = 0
    private var doubledQuotes = 0
    /// Cells with text after their closing quote.
    private var brokenCells = 0
    private var isOpenAtEnd = false
    private var separators = 0
    /// Separators before a space, and commas between two digits.
    private var spacedSeparators = 0
    private var decimalCommas = 0
    /// Separators before anything but a space, a quote, a separator or the line's end.
    private var tightSeparators = 0

    /// A quote still open after this many bytes counts as unclosed.
    private static let maxQuotedLength = 1 << 16

    /// The characters for which some writers quote a cell needlessly: DuckDB quotes for `#`, and Excel for a comma.
    private static let quotedCharacters = Array("#,".utf8)

    var unclosedCells: Int { unclosedCellRows.count }

    /// Whether the quoting is malformed: text follows a closing quote, or a quote is never closed.
    var isBroken: Bool { brokenCells > 0 || isOpenAtEnd }

    /// Whether the quotes look like CSV syntax: they protect special characters, or enclose cells consistently.
    var quotesAsCSV: Bool {
        embeddedSeparators > 0 || quotedLineBreaks > 0 || doubledQuotes > 0 || quotesHeader
            || quotedCells * 2 > rows.count
    }

    /// Whether some cells have quotes inside, and all of those quotes are doubled in quoted cells, as CSV writers do.
    func doublesEveryInnerQuote(in sample: DelimitedSample) -> Bool {
        guard doubledQuotes > 0, let last = quotedRanges.last else { return false }
        return sample.bytes[...last.upperBound].count { $0 == .quote } <= 2 * (quotedRanges.count + doubledQuotes)
    }

    /// Whether a rule explains all quotes: each quoted cell is empty, or has a character that no unquoted cell has.
    func quotesByContent(in sample: DelimitedSample) -> Bool {
        guard let last = quotedRanges.last else { return false }
        // The sample may end inside a quoted cell.
        let text = quotedRanges.count < quotedCells ? sample.bytes[..<last.upperBound] : sample.bytes[...]
        let causes = Self.quotedCharacters.filter { character in
            text.count { $0 == character } == quotedRanges.reduce(0) { $0 + text[$1].count { $0 == character } }
        }
        return quotedRanges.allSatisfy { $0.isEmpty || text[$0].contains(where: causes.contains) }
    }

    /// Whether each row with an unclosed quote has the usual number of cells, and the row after it too.
    var isRegularAtUnclosedCells: Bool {
        guard let cells = mostCommon?.cells else { return false }
        return unclosedCellRows.allSatisfy { rows.dropFirst($0).prefix(2).allSatisfy { $0 == cells } }
    }

    /// The number of rows that do not have the most common cell count.
    var irregularRows: Int { rows.count - (mostCommon?.rows ?? 0) }

    /// Whether the separators look like punctuation in sentences. The same count of two or more in most lines suggests
    /// a table.
    var isProse: Bool {
        let isTable = rows.count > 3 && (mostCommon?.cells ?? 0) > 2 && evenness >= 75
        return spacedSeparators * 2 > separators && !isTable
    }

    /// Whether some separators are neither between digits nor before a space, so they are unlikely to be cell content.
    var isUnambiguous: Bool { spacedSeparators + decimalCommas < separators }

    /// Whether separators are consistently followed by a space, as in `a, b, c`.
    var isPadded: Bool { spacedSeparators > 0 && tightSeparators == 0 }

    /// Rows with a single cell never count as regular.
    var regularity: Regularity {
        guard let mostCommon else { return .none }
        if mostCommon.rows == rows.count { return .full }
        if rows.first == mostCommon.cells { return mostCommon.rows * 5 > rows.count * 3 ? .mostly : .none }
        return mostCommon.rows > 1 && mostCommon.rows * 2 >= rows.count ? .partial : .none
    }

    /// Whether every row has one more cell than the first, as in a printed data frame.
    var lacksIndexName: Bool {
        guard let first = rows.first, first > 1, rows.count > 1 else { return false }
        return rows[1...].allSatisfy { $0 == first + 1 }
    }

    /// The percentage of rows with the most common cell count.
    var evenness: Int { (mostCommon?.rows ?? 0) * 100 / max(rows.count, 1) }

    private var mostCommon: (cells: Int, rows: Int)? {
        var counts: [Int: Int] = [:]
        for count in rows where count > 1 { counts[count, default: 0] += 1 }
        return counts.max { ($0.value, $0.key) < ($1.value, $1.key) }.map { ($0.key, $0.value) }
    }

    init(_ sample: DelimitedSample, _ dialect: DelimitedDialect) {
        let bytes = sample.bytes
        let parsesQuotes = dialect.quoting != .literal
        var position = 0
        var cells = 0
        var rowStart = 0
        while position < bytes.count {
            if dialect.isPadded, cells > 0 || dialect.isIndented {
                while position < bytes.count, bytes[position] == .space { position += 1 }
                if position == bytes.count { break }
                if dialect.separator == .space, cells > 0, bytes[position].endsLine {
                    rows.append(cells)
                    (cells, position) = (0, position + 1)
                    rowStart = position
                    continue
                }
            }
            let start = position
            let startsWithQuote = bytes[position] == dialect.quote
            if startsWithQuote {
                quotedCells += 1
                if firstQuotedCell == nil { firstQuotedCell = start }
                if rows.isEmpty { quotesHeader = true }
                if parsesQuotes {
                    guard let end = endOfQuoted(bytes, start + 1, dialect) else {
                        isOpenAtEnd = sample.isComplete || bytes.count - start > Self.maxQuotedLength
                        break
                    }
                    quotedRanges.append(start + 1..<end - 1)
                    position = end
                }
            }
            let rest = position
            while position < bytes.count, bytes[position] != dialect.separator, !bytes[position].endsLine {
                position += 1
            }
            if startsWithQuote {
                if parsesQuotes, position > rest { brokenCells += 1 }
                if position == bytes.count, !sample.isComplete {
                    cutOffCells += 1
                } else if !parsesQuotes, position == start + 1 || bytes[position - 1] != dialect.quote {
                    unclosedCellRows.append(rows.count)
                    if rows.isEmpty { quotesHeader = false }
                }
            }
            if position == bytes.count, !sample.isComplete { break }
            cells += 1
            if position < bytes.count, bytes[position] == dialect.separator {
                countSeparator(bytes, position, dialect)
                position += 1
                if position < bytes.count || !sample.isComplete { continue }
                cells += 1
            }
            if cells > 1 || position > rowStart { rows.append(cells) }
            cells = 0
            position += 1
            rowStart = position
        }
    }

    private mutating func countSeparator(
        _ bytes: UnsafeBufferPointer<UInt8>, _ position: Int, _ dialect: DelimitedDialect
    ) {
        separators += 1
        guard position + 1 < bytes.count else { return }
        let next = bytes[position + 1]
        if next == .space {
            spacedSeparators += 1
        } else if next != dialect.separator, next != dialect.quote, !next.endsLine {
            tightSeparators += 1
            if dialect.separator == .comma, position > 0, next.isASCIIDigit, bytes[position - 1].isASCIIDigit {
                decimalCommas += 1
            }
        }
    }

    /// The offset after the closing quote, or nil if there is none.
    private mutating func endOfQuoted(
        _ bytes: UnsafeBufferPointer<UInt8>, _ start: Int, _ dialect: DelimitedDialect
    ) -> Int? {
        var position = start
        while position < bytes.count {
            switch bytes[position] {
            case dialect.quote:
                guard position + 1 < bytes.count, bytes[position + 1] == dialect.quote else { return position + 1 }
                doubledQuotes += 1
                position += 1
            case .backslash where position + 1 < bytes.count && bytes[position + 1] == dialect.quote:
                hasEscapedQuotes = true
                if dialect.quoting == .escaped { position += 1 }
            case .backslash where dialect.quoting == .escaped: position += 1
            case .lineFeed, .carriageReturn: quotedLineBreaks += 1
            case dialect.separator: embeddedSeparators += 1
            default: break
            }
            position += 1
        }
        return nil
    }
}

extension UInt8 {
    package var endsLine: Bool { self == .lineFeed || self == .carriageReturn }
}
