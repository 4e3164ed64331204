internal import TableIO
internal import YAMLFiles

/// The arguments with which pandas divides a text into cells. `load_dataset` passes them on from a dataset card.
///
/// pandas has no equivalent for some of Quorum's rules, so `forEachRecord` reads a text by those of pandas.
struct PandasDialect {
    private enum Separator: Equatable {
        case byte(UInt8)
        /// Any number of spaces and tabs.
        case blanks
        /// pandas splits lines at a longer separator with a regular expression, and ignores quotes.
        case long(DelimitedDialect.LongSeparator)
    }

    private let separator: Separator
    /// Nil if quotes are ordinary characters.
    private let quote: UInt8?
    private let hasEscapes: Bool
    private let skipsInitialSpaces: Bool

    /// The closest equivalent of one of Quorum's dialects.
    init(_ dialect: DelimitedDialect) {
        separator =
            switch (dialect.longSeparator, dialect.separator) {
            case (let long?, _): .long(long)
            case (nil, .space): .blanks
            // The cells of a single column may hold any usual separator.
            case (nil, DelimitedDialect.noSeparator): .byte(.unitSeparator)
            case (nil, let byte): .byte(byte)
            }
        quote = dialect.quoting == .literal ? nil : dialect.quote
        hasEscapes = dialect.quoting == .escaped
        skipsInitialSpaces = dialect.isPadded
    }

    /// The arguments that differ from the defaults for `format`.
    func options(for format: CleanFormat) -> [YAMLNode.Member] {
        var options: [YAMLNode.Member] = []
        switch separator {
        case .long(let long):
            let pattern = long == .spaces ? " {2,}" : long.rawValue.replacing("|", with: "[|]")
            return [("sep", .quoted(pattern)), ("engine", .scalar("python"))]
        case .blanks: options.append(("sep", .quoted(#"\s+"#)))
        case .byte(format == .tsv ? .tab : .comma): break
        case .byte(let byte): options.append(("sep", .quoted(String(Unicode.Scalar(byte)))))
        }
        if skipsInitialSpaces { options.append(("skipinitialspace", .bool(true))) }
        if quote == nil { options.append(("quoting", .integer(3))) }
        if quote == .apostrophe { options.append(("quotechar", .quoted("'"))) }
        if hasEscapes { options.append(("escapechar", .quoted("\\"))) }
        return options
    }

    /// Calls `body` with the cells of each record, including those of blank lines.
    ///
    /// - Returns: False if `body` did, or if the text ends inside quotes.
    func forEachRecord(in text: ArraySlice<UInt8>, _ body: ([ArraySlice<UInt8>]) -> Bool) -> Bool {
        var position = text.startIndex
        var cells: [ArraySlice<UInt8>] = []
        while position < text.endIndex {
            cells.removeAll(keepingCapacity: true)
            if case .long(let long) = separator {
                cells = Self.splitLine(of: text, at: &position, by: long)
            } else if !readRecord(of: text, at: &position, into: &cells) {
                return false
            }
            position += text[position...].starts(with: [.carriageReturn, .lineFeed]) ? 2 : 1
            guard body(cells) else { return false }
        }
        return true
    }

    /// Reads the cells up to the end of a record. Returns false if a quote stays open.
    private func readRecord(
        of text: ArraySlice<UInt8>, at position: inout Int, into cells: inout [ArraySlice<UInt8>]
    ) -> Bool {
        while true {
            while position < text.endIndex, isPadding(text[position]) { position += 1 }
            if separator == .blanks, position == text.endIndex || text[position].endsLine { return true }
            guard let cell = readCell(of: text, at: &position) else { return false }
            cells.append(cell)
            if position == text.endIndex || text[position].endsLine { return true }
            position += 1
        }
    }

    private func readCell(of text: ArraySlice<UInt8>, at position: inout Int) -> ArraySlice<UInt8>? {
        var isInQuotes = position < text.endIndex && text[position] == quote
        if !isInQuotes, !hasEscapes {
            let start = position
            while position < text.endIndex, !endsCell(text[position]) { position += 1 }
            return text[start..<position]
        }
        if isInQuotes { position += 1 }
        var cell: [UInt8] = []
        while position < text.endIndex, isInQuotes || !endsCell(text[position]) {
            let byte = text[position]
            position += 1
            let isQuote = isInQuotes && byte == quote
            if position < text.endIndex, isQuote ? text[position] == quote : hasEscapes && byte == .backslash {
                cell.append(text[position])
                position += 1
            } else if isQuote {
                isInQuotes = false
            } else {
                cell.append(byte)
            }
        }
        return isInQuotes ? nil : cell[...]
    }

    private func isPadding(_ byte: UInt8) -> Bool {
        separator == .blanks ? byte == .space || byte == .tab : skipsInitialSpaces && byte == .space
    }

    private func endsCell(_ byte: UInt8) -> Bool {
        if case .byte(let separator) = separator { return byte == separator || byte.endsLine }
        return isPadding(byte) || byte.endsLine
    }

    /// Splits a line after removing the whitespace around it.
    private static func splitLine(
        of text: ArraySlice<UInt8>, at position: inout Int, by separator: DelimitedDialect.LongSeparator
    ) -> [ArraySlice<UInt8>] {
        let bytes = text[position...].prefix { !$0.endsLine }
        position = bytes.endIndex
        var line = String(decoding: bytes, as: UTF8.self).unicodeScalars.drop { $0.properties.isWhitespace }
        while line.last?.properties.isWhitespace == true { line.removeLast() }
        let cells = Array(String(line).utf8).split(
            separator: Array(separator.rawValue.utf8), omittingEmptySubsequences: separator == .spaces)
        return separator == .spaces ? cells.map { $0.drop { $0 == .space } } : cells
    }
}
