internal import Glibc

/// Chooses the quoting of a file at its first quoted cell, however late that cell comes.
///
/// The text before the cell goes straight to the tokenizer. The text from the cell on is held back until there is enough
/// to judge. The amount is fixed, so the choice does not depend on how the input is divided into chunks.
struct QuotingDecision {
    private static let firstRowsLength = 1 << 18
    private static let heldLength = 1 << 20

    /// The start of the table, which shows how many cells a row has.
    private var firstRows: [UInt8] = []
    /// The text from the first quoted cell on. Empty until that cell is found.
    private var held: [UInt8] = []

    /// Passes a chunk on to the tokenizer, or holds it back while the quoting is undecided.
    mutating func pass(_ chunk: UnsafeBufferPointer<UInt8>, to tokenizer: inout DelimitedTokenizer) throws(TableError) {
        guard tokenizer.dialect.quoting == .undecided else { return try tokenizer.consume(chunk) }
        let passed = held.isEmpty ? try Self.passUnquotedCells(of: chunk, to: &tokenizer) : 0
        firstRows += chunk.prefix(min(passed, Self.firstRowsLength - firstRows.count))
        held += chunk[passed...]
        if held.count > Self.heldLength { try decide(for: &tokenizer, isComplete: false) }
    }

    /// Passes on any text that is still held back at the end of the input.
    mutating func finish(_ tokenizer: inout DelimitedTokenizer) throws(TableError) {
        if !held.isEmpty { try decide(for: &tokenizer, isComplete: true) }
    }

    /// Passes on the text before the first cell that starts with a quote, and returns the length of that text.
    private static func passUnquotedCells(of chunk: UnsafeBufferPointer<UInt8>, to tokenizer: inout DelimitedTokenizer)
        throws(TableError) -> Int
    {
        guard let base = chunk.baseAddress else { return 0 }
        let dialect = tokenizer.dialect
        var passed = 0
        var searched = 0
        while let found = memchr(base + searched, Int32(dialect.quote), chunk.count - searched) {
            let quote = UnsafeRawPointer(found) - UnsafeRawPointer(base)
            searched = quote + 1
            // Stopping at every quote inside a cell would keep the tokenizer off its fast path.
            let previous = quote > 0 ? chunk[quote - 1] : dialect.separator
            guard previous == dialect.separator || previous.endsLine || dialect.isPadded && previous == .space else {
                continue
            }
            try tokenizer.consume(UnsafeBufferPointer(rebasing: chunk[passed..<quote]))
            passed = quote
            if tokenizer.isAtCellStart { return quote }
        }
        try tokenizer.consume(UnsafeBufferPointer(rebasing: chunk[passed...]))
        return chunk.count
    }

    /// Judges the held text as if it came right after the table's first rows.
    private mutating func decide(for tokenizer: inout DelimitedTokenizer, isComplete: Bool) throws(TableError) {
        let dialect = tokenizer.dialect
        var sample = Array(firstRows.prefix(firstRows.lastIndex { $0.endsLine }.map { $0 + 1 } ?? 0))
        // The earlier cells of the quoted cell's row have been consumed, and only their number matters.
        for _ in 0..<tokenizer.table.cell { sample += [UInt8(ascii: "x"), dialect.separator] }
        sample += held.prefix(Self.heldLength)
        tokenizer.use(
            sample.withUnsafeBufferPointer { DelimitedSample(bytes: $0, isComplete: isComplete).quoting(in: dialect) })
        let text = held
        self = QuotingDecision()
        try text.withUnsafeBufferPointer { (text) throws(TableError) in try tokenizer.consume(text) }
    }
}
