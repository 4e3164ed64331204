import Documents
import Foundation
import QuorumCore
import TableIO

/// A decoded text source: either a table or running text.
struct TextFile {
    private let table: Table
    private let name: String

    /// Encoding detection is unreliable on fewer bytes than this.
    private static let minGuessedLength = 16

    /// Reads a table, and tracks source offsets for the text in `columns`.
    init(_ input: ChunkInput, columns: Set<String>, encoding: String?) throws(ChunkingError) {
        // Columns are selected by name, so the table must have a header.
        var options = TableOptions(hasHeader: true, encoding: encoding)
        options.name = input.name
        options.allowsRaggedRows = true
        options.locatedColumns = columns
        try self.init(input, encoding) { () throws(TableError) in try TableReader.read(input.path, options: options) }
    }

    /// Reads running text.
    init(_ input: ChunkInput, encoding: String?) throws(ChunkingError) {
        let length = try InputFile(path: input.path).first(Self.minGuessedLength).count
        let expected = encoding ?? (length < Self.minGuessedLength ? "utf-8" : nil)
        try self.init(input, encoding) { () throws(TableError) in
            try TableReader.readText(input.path, encoding: expected)
        }
    }

    private init(
        _ input: ChunkInput, _ encoding: String?, _ read: () throws(TableError) -> Table
    ) throws(ChunkingError) {
        try Self.check(encoding, of: input)
        name = input.name
        do {
            table = try read()
        } catch {
            throw ChunkingError(error, name: input.name, hasExplicitEncoding: encoding != nil)
        }
    }

    static func check(_ encoding: String?, of input: ChunkInput) throws(ChunkingError) {
        guard let encoding, !TableReader.canDecode(encoding) else { return }
        throw ChunkingError(
            .invalidSettings, path: input.name, "the encoding \(encoding) is unknown",
            remedy: "use a name such as windows-1252, iso-8859-2, shift_jis or utf-16le")
    }

    /// The lowercase encoding name, such as `utf-8`, `utf-16le` or `windows-1252`.
    var encoding: String { table.encoding ?? "utf-8" }

    /// The reader's notes that are relevant to chunking.
    var warnings: [Message] {
        table.notes.compactMap { note in
            switch note.code {
            // The column was found, so the separator is right.
            case .separator: nil
            // UTF-16 and UTF-32 are detected reliably.
            case .encoding where encoding.hasPrefix("utf-"): nil
            // Drop advice about options that `quorum chunk` does not have.
            default:
                note.code != .encoding && note.reason.namesOption ? note.reason.withoutFix : note.reason
            }
        }
    }

    /// Returns the entire running text, after validating it.
    func text() throws(ChunkingError) -> OffsetText {
        guard let text = try cells(of: "text").cells.first?.text, !text.bytes.allSatisfy(\.isBlank) else {
            throw ChunkingError(
                .emptyFile, path: name, "it contains only white space", remedy: "use a file that contains text")
        }
        if let index = UTF8Check.firstInvalidOffset(in: text.bytes) {
            let byte = String(text.bytes[index], radix: 16, uppercase: true)
            throw ChunkingError(
                .invalidUTF8, path: name, "byte \(text.fileOffset(index)) (0x\(byte)) is not valid UTF-8",
                remedy: "save the text as UTF-8, or specify its encoding with \(option: .encoding)")
        }
        return text
    }

    /// Returns a column's cells with their one-based row numbers, and the number of null cells.
    func cells(of column: String) throws(ChunkingError) -> (cells: [(row: Int, text: OffsetText)], missing: Int) {
        let names = table.columns.prefix(20).map(\.name).joined(separator: ", ")
        guard let found = table.column(named: column) else {
            throw ChunkingError(
                .invalidSettings, path: name, "it has no column \(column); it has \(names)",
                remedy: "select the text column with \(option: .column)")
        }
        guard case .utf8(let texts) = found.storage, let offsets = found.sourceOffsets else {
            throw .noByteOffsets(name)
        }
        let rows = (0..<found.count).filter { !found.isNull($0) }
        if rows.isEmpty, found.count > 0 {
            throw ChunkingError(
                .invalidSettings, path: name, "no row has text in column \(column); the columns are \(names)",
                remedy: "select the text column with \(option: .column)")
        }
        return (rows.map { ($0 + 1, OffsetText(texts, row: $0, offsets)) }, found.count - rows.count)
    }
}

extension ChunkingError {
    /// The error for a format in which passages have no byte offsets.
    static func noByteOffsets(_ name: String) -> ChunkingError {
        ChunkingError(
            .notText, path: name,
            "its texts are compressed or in a binary format, so passages would have no byte offsets in the file",
            remedy: "save it as CSV or JSONL, or import its rows with `quorum import`")
    }

    init(_ error: TableError, name: String, hasExplicitEncoding: Bool) {
        let code: Code =
            switch error.code {
            case .missingFile: .notFound
            case .unreadable, .unwritable: .unreadable
            case .empty: .emptyFile
            case .encoding: hasExplicitEncoding ? .notText : .invalidUTF8
            case .unknownFormat, .malformed, .ragged, .duplicateColumn, .schema: .notText
            }
        // A table error's message has the form "problem; remedy".
        let parts = error.message.components(separatedBy: "; ")
        self.init(
            code, path: name, parts[0],
            remedy: parts.count > 1 ? parts.dropFirst().joined(separator: "; ") : "check the file")
        if parts.count > 1 { reason = error.reason } else { reason = Message("\(error.reason); check the file") }
        isDiskFull = error.isDiskFull
    }
}
