/// The start of a delimited file, used to detect its dialect.
struct DelimitedSample {
    let bytes: UnsafeBufferPointer<UInt8>
    /// Whether the sample is the entire file.
    let isComplete: Bool

    /// Finds the dialect that yields rows of equal length.
    ///
    /// - Parameters:
    ///   - separators: the candidates, in order of preference.
    ///   - isKnown: whether to use the first candidate unconditionally.
    func dialect(separators: [UInt8], isKnown: Bool) -> DelimitedDialect {
        var dialect = DelimitedDialect(separator: isKnown ? separators[0] : separator(of: separators))
        // Scan as if padded, so that a quote after a space opens a cell, then keep the setting only if it fits.
        dialect.isPadded = true
        dialect.isPadded = dialect.separator == .space || scan(dialect).isPadded
        return quoted(dialect)
    }

    /// The offset after the first `count` lines, or nil if there are fewer.
    func end(ofLines count: Int) -> Int? {
        var lines = 0
        for (offset, byte) in bytes.enumerated() where byte.endsLine {
            lines += 1
            if lines == count { return offset + 1 }
        }
        return nil
    }

    // MARK: - Separator

    /// A real separator yields rows of equal length. The first 128 KiB, or ten lines if longer, are enough to see that.
    private func separator(of candidates: [UInt8]) -> UInt8 {
        let start = prefix(max(1 << 17, end(ofLines: 10) ?? bytes.count))
        var best: (separator: UInt8, rank: Int)?
        var fallback: UInt8?
        let header = start.bytes.prefix { !$0.endsLine }
        for separator in candidates {
            // These are rare as separators but do occur in text, so they need stronger evidence.
            let isRare = separator == UInt8(ascii: "~") || separator == UInt8(ascii: "^")
            if isRare, header.count(where: { $0 == separator }) < 2 { continue }
            let scan = start.bestScan(separator)
            if isRare, scan.regularity < .full { continue }
            // If no candidate gives regular rows, use the first that splits the header.
            if fallback == nil, scan.rows.first ?? 0 > 1, !scan.isProse { fallback = separator }
            guard scan.regularity > .none, scan.regularity > .partial || !scan.isProse else { continue }
            // Commas between digits or before spaces may belong to the cells.
            let fit = scan.regularity.rawValue + (scan.isUnambiguous ? 10 : 0)
            // A spreadsheet that opened the file with the wrong separator pads its lines with that one.
            let rank = 2 * fit + (header.split(separator: separator).count > 1 ? 1 : 0)
            if rank > best?.rank ?? 0 { best = (separator, rank) }
        }
        return best?.separator ?? fallback ?? (start.isSpaceSeparated ? .space : DelimitedDialect.noSeparator)
    }

    /// Another common separator that also divides every line into the same number of cells.
    func rival(of separator: UInt8) -> UInt8? {
        let start = prefix(1 << 17)
        let header = start.bytes.prefix { !$0.endsLine }
        return [UInt8.comma, .semicolon, .tab, .pipe].first { other in
            guard other != separator, header.contains(other) else { return false }
            let scan = start.scan(DelimitedDialect(separator: other, quoting: .lenient))
            return scan.rows.count > 10 && scan.regularity == .full && scan.isUnambiguous && !scan.isProse
        }
    }

    /// Scans with normal, literal and padded quoting, and returns the result with the most regular rows.
    private func bestScan(_ separator: UInt8) -> DialectStatistics {
        var best = scan(DelimitedDialect(separator: separator, quoting: .lenient))
        for (quoting, isPadded) in [(.literal, false), (.lenient, true)] as [(DelimitedDialect.Quoting, Bool)]
        where best.regularity < .full {
            let other = scan(DelimitedDialect(separator: separator, quoting: quoting, isPadded: isPadded))
            if (other.regularity, other.evenness) > (best.regularity, best.evenness) { best = other }
        }
        return best
    }

    /// Whether `separator` splits most lines evenly and does not look like punctuation in prose or numbers.
    func isSeparated(by separator: UInt8) -> Bool {
        let scan = scan(DelimitedDialect(separator: separator, quoting: .lenient))
        return scan.regularity >= .mostly && (scan.isUnambiguous || scan.isPadded) && !scan.isProse
    }

    /// Whether spaces separate numbers and codes, as in R and UCI files, instead of words.
    private var isSpaceSeparated: Bool {
        let dialect = DelimitedDialect(separator: .space, isPadded: true)
        let scan = scan(dialect)
        guard scan.regularity == .full || scan.regularity == .partial && (scan.quotesHeader || scan.lacksIndexName)
        else { return false }
        let grid = CellGrid(rows(dialect, from: Position(offset: 0, line: 1)).cells)
        // Prose has spaces too, so most columns must hold numbers or short codes such as `A11`. Half are enough if
        // there are only two, or if the header lacks the name of an index column.
        let codes = (0..<grid.width).count {
            grid.isNumeric($0, from: 1) || grid.width > 2 && grid.hasCodes($0, from: 1)
        }
        return codes * 2 > grid.width || codes * 2 == grid.width && (grid.width == 2 || scan.lacksIndexName)
    }

    // MARK: - Quotes

    /// Adds the quote and the quoting to a dialect. The quoting is undecided if too little of the sample follows the
    /// first quoted cell, or if there is no such cell.
    private func quoted(_ dialect: DelimitedDialect) -> DelimitedDialect {
        var dialect = dialect
        let doubled = scan(dialect, .doubled)
        if let first = doubled.firstQuotedCell {
            dialect.quoting =
                isComplete || first < bytes.count / 2 ? quoting(in: dialect, doubled: doubled) : .undecided
            return dialect
        }
        var weka = dialect
        weka.quote = .apostrophe
        let apostrophes = scan(weka, .doubled)
        let areQuotes = apostrophes.quotesAsCSV && !apostrophes.isBroken && apostrophes.quotedLineBreaks == 0
        dialect.quoting = .undecided
        return areQuotes && apostrophes.quotedCells > 0 ? weka : dialect
    }

    /// Chooses the quoting that yields well-formed rows. The sample must have a quoted cell.
    func quoting(in dialect: DelimitedDialect) -> DelimitedDialect.Quoting {
        quoting(in: dialect, doubled: scan(dialect, .doubled))
    }

    private func quoting(in dialect: DelimitedDialect, doubled: DialectStatistics) -> DelimitedDialect.Quoting {
        // In tab- and pipe-separated files, quotes are usually literal.
        let prefersLiteral = dialect.separator == .tab || dialect.separator == .pipe
        if !doubled.isBroken {
            if !prefersLiteral || doubled.doublesEveryInnerQuote(in: self) { return .doubled }
            if doubled.quotedLineBreaks == 0 {
                return doubled.quotesAsCSV || doubled.quotesByContent(in: self) ? .doubled : .literal
            }
        } else if doubled.hasEscapedQuotes {
            let escaped = scan(dialect, .escaped)
            if !escaped.isBroken, escaped.regularity >= doubled.regularity { return .escaped }
        }
        let literal = scan(dialect, .literal)
        // If the rows are regular with literal quotes, the writer did not quote at all.
        let neverQuotes = literal.unclosedCells + literal.cutOffCells == literal.quotedCells && doubled.isBroken
        let isOnlyIrregularElsewhere =
            literal.isRegularAtUnclosedCells && (doubled.isBroken || literal.irregularRows <= doubled.irregularRows)
        let hasRegularRows =
            literal.regularity == .full || literal.regularity > doubled.regularity
            || dialect.separator == DelimitedDialect.noSeparator && neverQuotes
            || prefersLiteral && isOnlyIrregularElsewhere
        if literal.unclosedCells > 0, !literal.quotesHeader, hasRegularRows { return .literal }
        return prefersLiteral ? .lenient : .doubled
    }

    private func scan(_ dialect: DelimitedDialect, _ quoting: DelimitedDialect.Quoting) -> DialectStatistics {
        var dialect = dialect
        dialect.quoting = quoting
        return scan(dialect)
    }

    private func scan(_ dialect: DelimitedDialect) -> DialectStatistics { DialectStatistics(self, dialect) }
}
