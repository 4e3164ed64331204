/// The separator and quoting rules of a delimited file.
package struct DelimitedDialect: Equatable, Sendable {
    package enum Quoting: Sendable {
        /// RFC 4180: quoted cells may contain separators and line breaks, and an embedded quote is doubled.
        ///
        /// Text after a closing quote continues the cell, and the reader notes that.
        case doubled
        /// An embedded quote is `\"`, as written by MySQL and R.
        case escaped
        /// Like `doubled`, but a cell with text after its closing quote keeps its quotes, and gets no note.
        case lenient
        /// Quotes have no special meaning.
        case literal
        /// No cell has started with a quote so far, so every other case gives the same cells.
        case undecided
    }

    package enum LongSeparator: String, CaseIterable, Sendable {
        case colons = "::"
        case pipes = " ||| "
        /// Or more of them.
        case spaces = "  "
    }

    /// The separator of a single-column file. This byte never occurs in UTF-8.
    package static let noSeparator: UInt8 = 0xFF

    package var separator: UInt8
    /// What the file has instead of `separator`, if that is several bytes.
    package var longSeparator: LongSeparator?
    /// A double quote, or an apostrophe in Weka's files.
    package var quote = UInt8.quote
    package var quoting = Quoting.doubled
    /// Whether to skip spaces after a separator.
    package var isPadded = false

    /// RFC 4180 with any separator.
    package static func standard(separator: UInt8) -> DelimitedDialect { DelimitedDialect(separator: separator) }

    /// Whether to skip spaces at the start of a line.
    package var isIndented: Bool { separator == .space || separator == MultibyteSeparator.dialect.separator }
}
