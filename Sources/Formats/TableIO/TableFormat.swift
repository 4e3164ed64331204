internal import QuorumCore

/// A file format that holds a table.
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

    var extensions: [String] {
        switch self {
        case .csv: ["csv"]
        case .tsv: ["tsv", "tab"]
        case .jsonl: ["jsonl", "ndjson", "json"]
        case .parquet: ["parquet", "pq", "parq"]
        case .arrow: ["arrow", "ipc", "feather"]
        case .excel: ["xlsx", "xlsm"]
        }
    }

    /// The name used in messages.
    var title: String {
        switch self {
        case .csv: "CSV"
        case .tsv: "TSV"
        case .jsonl: "JSON"
        case .parquet: "Parquet"
        case .arrow: "Arrow"
        case .excel: "Excel"
        }
    }

    /// Infers the format from the file extension, ignoring a compression suffix such as `.gz`.
    public init(path: String) throws(TableError) {
        let fileExtension = Self.extension(of: path)
        guard let format = Self.allCases.first(where: { $0.extensions.contains(fileExtension) }) else {
            let known = Self.allCases.flatMap(\.extensions).map { "." + $0 }.joined(separator: ", ")
            let problem: Message =
                fileExtension.isEmpty
                ? "the name has no extension" : "'.\(fileExtension)' is not a supported table extension"
            throw TableError(.unknownFormat, path, "\(problem); name the file with one of \(known)")
        }
        self = format
    }

    /// Whether a file's extension suggests text but no particular format. It may name a split, as in `eng.train`.
    package static func isPlainText(_ path: String) -> Bool {
        let fileExtension = Self.extension(of: path)
        return ["", "txt", "text", "data", "dat"].contains(fileExtension) || SplitWords.exactly(fileExtension) != nil
    }

    /// The lowercased extension without its dot, ignoring a compression suffix. Empty if there is none.
    package static func `extension`(of path: String) -> String {
        let file = path.split(separator: "/").last.map(String.init) ?? ""
        let parts = Unpacking.withoutCompression(file).split(separator: ".", omittingEmptySubsequences: false)
        return parts.count > 1 ? parts[parts.count - 1].lowercased() : ""
    }
}
