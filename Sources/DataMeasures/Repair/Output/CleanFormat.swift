internal import DatasetReader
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
        if CoNLLFile.isCoNLL(path) { return .conll }
        let isCompressed = Compression(path: path) != nil
        return switch try? TableFormat(path: path) {
        case .csv: isCompressed ? nil : .csv
        case .tsv: isCompressed ? nil : .tsv
        case .jsonl: TableFormat.isJSONDocument(path) ? .json : .jsonl
        case .parquet: .parquet
        case .arrow, .excel, nil: nil
        }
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

    var isJSON: Bool { self == .json || self == .jsonl }

    /// The rows as a JSON array, as JSON Lines or as CoNLL.
    ///
    /// - Precondition: This is one of those formats.
    func content(of table: Table) -> [UInt8] {
        switch self {
        case .jsonl: Self.objects(table).flatMap { $0 + "\n".utf8 }
        case .json: Array("[\n".utf8) + Array(Self.objects(table).joined(separator: ",\n".utf8)) + Array("\n]\n".utf8)
        case .conll: Self.sentences(table)
        case .csv, .tsv, .parquet: preconditionFailure("\(title) has a writer of its own")
        }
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
