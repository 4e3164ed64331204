package import QuorumCore

/// An assumption that a reader made about a file: it has no header, it is not UTF-8, lines above the table were
/// skipped.
///
/// Reports show these notes, because the file's author may not be aware of them.
public struct TableNote: Hashable, Sendable {
    public enum Code: String, Sendable {
        /// Columns are numbered, because the first row is data.
        case noHeader = "no_header"
        /// The header has more than one row.
        case headerRows = "header_rows"
        /// Titles, notes, units or totals were skipped.
        case skippedLines = "skipped_lines"
        /// Rows have fewer cells than there are columns.
        case missingCells = "missing_cells"
        /// The separator is not the one that the extension implies.
        case separator
        /// The text was not UTF-8.
        case encoding
        /// Duplicate column names were made unique with a numeric suffix.
        case repeatedName = "repeated_name"
        /// One of several sheets, files or lists was read.
        case part
        /// The file was read differently than its name or format suggests.
        case format
    }

    /// Why a verdict on the table may not hold for the file.
    package enum Doubt: String, Codable, Sendable {
        /// Another way to read the file is about as plausible.
        case alternative
        /// The file seems to have more examples than were read.
        case omission
    }

    public let code: Code
    /// A sentence without a final period. It mentions the option that overrides the assumption, if there is one.
    public var message: String { reason.text }
    package let reason: Message
    package let doubt: Doubt?

    @_disfavoredOverload
    public init(_ code: Code, _ message: some StringProtocol) {
        self.init(code, Message(verbatim: String(message)))
    }

    package init(_ code: Code, _ reason: Message, doubt: Doubt? = nil) {
        self.code = code
        self.reason = reason
        self.doubt = doubt
    }
}
