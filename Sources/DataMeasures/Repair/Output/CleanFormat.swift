internal import DatasetReader
internal import Foundation
internal import QuorumCore
internal import TableIO

/// A file format of cleaned splits. The raw value is the extension.
enum CleanFormat: String {
    case csv, tsv, jsonl, json, conll, parquet

    /// The format of all input files; nil if they have several, or one that cannot be written.
    ///
    /// - Parameter byContent: Whether files such as `a.csv.gz` and `a.txt` count as the delimited text that they hold.
    init?(of input: Dataset, byContent: Bool) {
        let files = input.splits.flatMap { split -> [(path: String, dialect: DelimitedDialect?)] in
            split.files.isEmpty ? [(split.path ?? "", nil)] : split.files.map { ($0.path, $0.records?.dialect) }
        }
        let formats = Set(
            files.map { path, dialect -> CleanFormat? in
                Self.format(ofFile: path) ?? (byContent ? dialect.map { $0.separator == 0x09 ? .tsv : .csv } : nil)
            })
        guard formats.count == 1 || formats == [.csv, .tsv], let format = formats.count == 1 ? formats.first! : .csv
        else {
            return nil
        }
        self = format
    }

    private static func format(ofFile path: String) -> CleanFormat? {
        let fileExtension = (path.split(separator: ".").last ?? "").lowercased()
        if CoNLLFile.isCoNLL(path) { return .conll }
        if fileExtension == "tab" { return .tsv }
        return CleanFormat(rawValue: fileExtension) ?? ((try? TableFormat(path: path)) == .jsonl ? .jsonl : nil)
    }

    var title: String {
        switch self {
        case .csv, .tsv, .json: rawValue.uppercased()
        case .jsonl: "JSON Lines"
        case .conll: "CoNLL"
        case .parquet: "Parquet"
        }
    }

    var isDelimited: Bool { self == .csv || self == .tsv }

    /// - Parameter stem: The path without an extension.
    /// - Returns: Notes on the columns whose types the format cannot hold.
    func write(_ table: Table, to stem: String, csvSeparator: Unicode.Scalar) throws -> [String] {
        let path = "\(stem).\(rawValue)"
        switch self {
        case .parquet: return try NestedParquetFile.write(table, to: path)
        case .csv: try CSVFile.write(table, to: path, separator: csvSeparator)
        case .tsv: try CSVFile.write(table, to: path, separator: "\t")
        case .jsonl: try Data(Self.objects(table).flatMap { $0 + "\n".utf8 }).write(to: URL(filePath: path))
        case .json:
            let rows = Array(Self.objects(table).joined(separator: ",\n".utf8))
            try Data(Array("[\n".utf8) + rows + Array("\n]\n".utf8)).write(to: URL(filePath: path))
        case .conll: try Data(Self.sentences(table)).write(to: URL(filePath: path))
        }
        return []
    }

    /// Each row as a JSON object.
    private static func objects(_ table: Table) -> [[UInt8]] {
        (0..<table.rowCount).map { row in
            var json = Array("{".utf8)
            for column in table.columns {
                if json.count > 1 { json += ", ".utf8 }
                json.appendJSONString(column.name)
                json += ": ".utf8
                guard var text = column.text(row), !(column.isNumeric && Double(text)?.isFinite != true) else {
                    json += "null".utf8
                    continue
                }
                let isJSON =
                    !column.isUTF8 || column.isNested && text.withUTF8 { NestedCell.isJSON(UnsafeRawBufferPointer($0)) }
                if isJSON { json += text.utf8 } else { json.appendJSONString(text) }
            }
            return json + "}".utf8
        }
    }

    /// A line for each token with its tags, and an empty line after each row.
    private static func sentences(_ table: Table) -> [UInt8] {
        UTF8Column.withCells(table.columns.map { $0.asText() }) { columns in
            (0..<table.rowCount).flatMap { row -> [UInt8] in
                let lists = columns.map { NestedCell($0[row])?.elements ?? [] }
                return lists[0].indices.flatMap { index in
                    Array(lists.filter { index < $0.count }.map { $0[index] }.joined(separator: [0x09])) + [0x0A]
                } + [0x0A]
            }
        }
    }
}
