internal import QuorumCore

/// A streaming parser for CSV, TSV and similar formats.
///
/// It detects the dialect and the header from the first 1 MiB and applies them to the whole file. The quoting is
/// detected at the first quoted cell, which may come later.
struct DelimitedParser {
    /// The initial sample size. It grows if the rows are very long.
    private static let sampleLength = 1 << 20
    private static let maxSampleLength = 1 << 26

    private let path: String
    private let options: TableOptions
    private let dialect: DelimitedDialect?
    private let expectedLength: Int
    private var sample: [UInt8] = []
    private var sampleLength = Self.sampleLength
    /// Nil until the layout is detected. Until then, input collects in `sample`.
    private var tokenizer: DelimitedTokenizer?
    private var quotingDecision = QuotingDecision()
    /// Set if the separator is longer than one byte.
    private var multibyteSeparator: MultibyteSeparator?
    private var notes: [TableNote] = []
    /// The lines before the first row.
    private var preamble: [SkippedLines] = []

    /// - Parameters:
    ///   - options: their format determines which separator to expect.
    ///   - dialect: nil to detect it.
    ///   - expectedLength: the approximate input size in bytes, for preallocation.
    init(
        path: String, options: TableOptions = TableOptions(), dialect: DelimitedDialect? = nil, expectedLength: Int = 0
    ) {
        self.path = path
        self.expectedLength = expectedLength
        self.options = options
        self.dialect = dialect
    }

    /// - Parameter chunk: UTF-8 without a byte order mark.
    mutating func consume(_ chunk: UnsafeBufferPointer<UInt8>) throws(TableError) {
        var rest = chunk[...]
        while tokenizer == nil, !rest.isEmpty {
            let part = rest.prefix(sampleLength - sample.count)
            sample.append(contentsOf: part)
            rest = rest.dropFirst(part.count)
            if sample.count == sampleLength { try start(isComplete: false) }
        }
        if !rest.isEmpty { try read(UnsafeBufferPointer(rebasing: rest)) }
    }

    private mutating func read(_ chunk: UnsafeBufferPointer<UInt8>) throws(TableError) {
        guard let text = multibyteSeparator?.rewrite(chunk) else {
            return try quotingDecision.pass(chunk, to: &tokenizer!)
        }
        try text.withUnsafeBufferPointer { (text) throws(TableError) in try tokenizer?.consume(text) }
    }

    /// Returns the remaining rows. Call it after the last chunk.
    mutating func finish() throws(TableError) -> Table {
        if tokenizer == nil { try start(isComplete: true) }
        try multibyteSeparator?.finish().withUnsafeBufferPointer { (text) throws(TableError) in
            try tokenizer?.consume(text)
        }
        if tokenizer != nil { try quotingDecision.finish(&tokenizer!) }
        notes += try tokenizer?.finish() ?? []
        var table = takeRows(held: 0, skipped: preamble + (tokenizer?.table.skipped ?? []))
        let preambleLength = preamble.last?.lines.last ?? 0
        table.syntax = tokenizer.map { .delimited($0.dialect, lineCount: max($0.table.lastLine, preambleLength)) }
        return table
    }

    /// Returns the complete rows read since the last call. The last few are held back in case they are totals or
    /// footnotes.
    mutating func takeRows() -> Table { takeRows(held: TableFooter.rowCount) }

    private mutating func takeRows(held: Int, skipped: [SkippedLines] = []) -> Table {
        guard var batch = tokenizer?.takeRows(held: held) else { return Table(columns: []) }
        batch.lines.skipped = skipped
        var table = Table(columns: batch.columns, notes: notes, lines: batch.lines)
        table.separator = tokenizer?.dialect.separator
        return table
    }

    // MARK: - Detection

    /// Tries to start parsing from the sample, and raises `sampleLength` if more input is needed.
    private mutating func start(isComplete: Bool) throws(TableError) {
        var bytes = sample
        if dialect == nil, options.separator == nil {
            multibyteSeparator = bytes.withUnsafeBufferPointer {
                MultibyteSeparator(DelimitedSample(bytes: $0, isComplete: isComplete))
            }
            bytes = multibyteSeparator?.rewrite(bytes) ?? bytes
        }
        let started = bytes.withUnsafeBufferPointer { bytes in
            Result { () throws(TableError) in try start(DelimitedSample(bytes: bytes, isComplete: isComplete)) }
        }
        try started.get()
        if tokenizer == nil { sampleLength *= 4 } else { sample = [] }
    }

    /// Detects the layout and starts parsing rows, unless a longer sample is needed.
    private mutating func start(_ sample: DelimitedSample) throws(TableError) {
        var start = DelimitedSample.Position(offset: 0, line: 1)
        var comments = 0
        notes = []
        let mayGrow = !sample.isComplete && sample.bytes.count < Self.maxSampleLength
        // With so few lines, the sample may not contain one complete row.
        if mayGrow, sample.end(ofLines: 4) == nil { return }
        let dialect = dialect ?? findDialect(sample, &start, &comments)
        let first = sample.rows(dialect, from: start)
        if first.cells.count < 2, !sample.isComplete {
            if mayGrow { return }
            throw TableError(
                .malformed, path,
                "line \(first.ends.last?.line ?? start.line): the row does not end within "
                    + "\(Self.maxSampleLength >> 20) MiB; close its quotes, or check the format of the file")
        }
        guard !first.cells.isEmpty else {
            throw TableError(.empty, path, "there is no header; the first row names the columns")
        }
        let layout = TableLayout(first.cells, hasHeader: options.hasHeader, skippedLines: comments)
        notes += layout.notes
        // In a single-column table, blank lines below the header are rows.
        let dataStart = layout.firstRow > 0 ? first.ends[layout.firstRow - 1] : first.starts[0]
        preamble = []
        preamble.add(SkippedLines(.comment, 1..<start.line))
        var line = start.line
        for (row, reason) in layout.preamble.enumerated() {
            preamble.add(SkippedLines(.blank, line..<first.starts[row].line))
            line = first.ends[row].line
            preamble.add(SkippedLines(reason, first.starts[row].line..<line))
        }
        preamble.add(SkippedLines(.blank, line..<dataStart.line))
        var tokenizer = DelimitedTokenizer(
            path: path, dialect, layout, line: dataStart.line, offset: dataStart.offset, options: options)
        try quotingDecision.pass(UnsafeBufferPointer(rebasing: sample.bytes[dataStart.offset...]), to: &tokenizer)
        if expectedLength > sample.bytes.count {
            tokenizer.reserve(1.05 * Double(expectedLength) / Double(sample.bytes.count - dataStart.offset + 1))
        }
        self.tokenizer = tokenizer
    }

    /// Detects the dialect. Moves `start` past a `sep=` line and leading comments, and counts those in `comments`.
    private mutating func findDialect(
        _ sample: DelimitedSample, _ start: inout DelimitedSample.Position, _ comments: inout Int
    ) -> DelimitedDialect {
        let expected: UInt8 = options.format == .tsv ? .tab : .comma
        if let multibyteSeparator {
            notes.append(.separator(multibyteSeparator.name, expected: Self.name(expected)))
            var dialect = MultibyteSeparator.dialect
            dialect.longSeparator = multibyteSeparator.spelling
            return dialect
        }
        let others = [UInt8.comma, .semicolon, .tab, .pipe, UInt8(ascii: "~"), UInt8(ascii: "^")].filter {
            $0 != expected
        }
        let declared = sample.separatorLine(&start)
        let known = options.separator ?? declared
        let separators = known.map { [$0] } ?? [expected] + others
        var table = start
        comments = sample.skipComments(&table)
        var dialect = sample.dropFirst(table.offset).dialect(separators: separators, isKnown: known != nil)
        if comments > 0, dialect.separator == DelimitedDialect.noSeparator {
            // In a single column of text, leading `#` lines may be hashtags, not comments.
            comments = 0
            dialect = sample.dropFirst(start.offset).dialect(separators: separators, isKnown: known != nil)
        } else if comments > 0, Self.startsEvenly(sample.rows(dialect, from: start).cells, count: comments + 2) {
            // Lines as wide as the table may be rows, which `TableLayout` decides.
            comments = 0
        } else {
            start = table
        }
        if known == nil, dialect.separator != expected, dialect.separator != DelimitedDialect.noSeparator {
            notes.append(.separator(Self.name(dialect.separator), expected: Self.name(expected)))
        }
        if known == nil, let rival = sample.dropFirst(start.offset).rival(of: dialect.separator) {
            notes.append(.rivalSeparator(Self.name(rival), to: Self.name(dialect.separator)))
        }
        return dialect
    }

    private static func startsEvenly(_ rows: [[String]], count: Int) -> Bool {
        rows.count >= count && rows.prefix(count).allSatisfy { $0.count == rows[0].count }
    }

    private static func name(_ separator: UInt8) -> Message {
        switch separator {
        case .comma: "commas"
        case .semicolon: "semicolons"
        case .tab: "tabs"
        case .space: "spaces"
        default: "'\(Character(UnicodeScalar(separator)))'"
        }
    }
}
