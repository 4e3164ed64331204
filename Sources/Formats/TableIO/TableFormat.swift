internal import QuorumCore

/// A file format that holds a table.
///
/// This is the only list of the formats and their extensions. Other code asks for a property, and `make generate` copies
/// the extensions to the code that cannot ask.
public enum TableFormat: String, CaseIterable, Sendable {
    /// Separated by commas (RFC 4180) or semicolons; the first row names the columns.
    case csv
    /// Like `csv`, but separated by tabs.
    case tsv
    /// JSON Lines, an array of objects, or any other supported JSON layout.
    case jsonl
    case parquet
    /// Arrow IPC, file or stream.
    case arrow
    /// An Excel workbook.
    case excel = "xlsx"

    /// The extensions of the format, in lower case and without the dot.
    package var extensions: [String] {
        switch self {
        case .csv: ["csv"]
        case .tsv: ["tsv", "tab"]
        case .jsonl: Self.jsonLinesExtensions + [Self.jsonDocumentExtension]
        case .parquet: ["parquet", "pq", "parq"]
        case .arrow: ["arrow", "ipc", "feather"]
        case .excel: ["xlsx", "xlsm"]
        }
    }

    /// The name used in messages.
    package var title: String {
        switch self {
        case .csv: "CSV"
        case .tsv: "TSV"
        case .jsonl: "JSON"
        case .parquet: "Parquet"
        case .arrow: "Arrow"
        case .excel: "Excel"
        }
    }

    /// Whether an uncompressed file is text, so that each cell has a byte offset in the file.
    package var isText: Bool {
        switch self {
        case .csv, .tsv, .jsonl: true
        case .parquet, .arrow, .excel: false
        }
    }

    /// Whether the file is text with a separator between the cells.
    package var isDelimited: Bool {
        switch self {
        case .csv, .tsv: true
        case .jsonl, .parquet, .arrow, .excel: false
        }
    }

    /// Whether every cell is read as text. In the other formats, a string of digits is meant to be a string.
    package var storesCellsAsText: Bool {
        switch self {
        case .csv, .tsv, .excel: true
        case .jsonl, .parquet, .arrow: false
        }
    }

    /// Whether the file can name the classes of a column of numbers, as Hugging Face's `ClassLabel` does.
    package var storesClassNames: Bool {
        switch self {
        case .parquet, .arrow: true
        case .csv, .tsv, .jsonl, .excel: false
        }
    }

    /// Whether a table with times and texts in this format can be the transcript of a recording.
    package var mayBeTranscript: Bool {
        switch self {
        case .csv, .tsv, .jsonl, .parquet, .excel: true
        case .arrow: false
        }
    }

    /// The names of all formats for a message: `CSV, TSV, …`.
    package static var listedTitles: String { allCases.map(\.title).joined(separator: ", ") }

    /// Returns the extensions of some formats for a message: `.csv, .tsv, …`.
    package static func listedExtensions(of formats: [TableFormat] = allCases) -> String {
        formats.flatMap(\.extensions).map { "." + $0 }.joined(separator: ", ")
    }
}

// MARK: - File names

extension TableFormat {
    /// The extensions that say only that a file is text. Such a file may hold a table.
    package static let textExtensions = ["txt", "text"]

    private static let jsonLinesExtensions = ["jsonl", "ndjson"]
    private static let jsonDocumentExtension = "json"
    private static let formatsByExtension = Dictionary(
        uniqueKeysWithValues: allCases.flatMap { format in format.extensions.map { ($0, format) } })

    /// Infers the format from the file extension, ignoring a compression suffix such as `.gz`.
    public init(path: String) throws(TableError) {
        let fileExtension = Self.extension(of: path)
        guard let format = Self(fileExtension: fileExtension) else {
            let problem: Message =
                fileExtension.isEmpty
                ? "the name has no extension" : "'.\(fileExtension)' is not a supported table extension"
            throw TableError(.unknownFormat, path, "\(problem); name the file with one of \(Self.listedExtensions())")
        }
        self = format
    }

    /// Infers the format from the file extension. Fails if the name ends in a compression suffix.
    package init?(uncompressedPath path: String) { self.init(fileExtension: path.lastExtension) }

    /// - Parameter fileExtension: In lower case and without the dot.
    package init?(fileExtension: String) {
        guard let format = Self.formatsByExtension[fileExtension] else { return nil }
        self = format
    }

    /// Whether a name ends in an extension that promises one JSON object on each line.
    package static func isJSONLines(_ path: String) -> Bool { jsonLinesExtensions.contains(path.lastExtension) }

    /// Whether a name ends in `.json`. Such a file may have any layout, and need not hold a table.
    package static func isJSONDocument(_ path: String) -> Bool { path.lastExtension == jsonDocumentExtension }

    /// Whether a file's extension suggests text but no particular format. It may name a split, as in `eng.train`.
    package static func isPlainText(_ path: String) -> Bool {
        let fileExtension = Self.extension(of: path)
        return textExtensions.contains(fileExtension) || ["", "data", "dat"].contains(fileExtension)
            || SplitWords.exactly(fileExtension) != nil
    }

    /// The lowercased extension without its dot, ignoring a compression suffix. Empty if there is none.
    package static func `extension`(of path: String) -> String {
        Compression.removingSuffix(from: path.split(separator: "/").last.map(String.init) ?? "").lastExtension
    }
}
