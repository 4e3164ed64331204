internal import QuorumCore
internal import TableIO
internal import YAMLFiles

/// One CSV file per split with the exact texts, and a copy for spreadsheets.
///
/// One file cannot serve both: a spreadsheet evaluates a cell such as `=1+1` even if it is quoted, and any escape would
/// end up in the training data.
struct CSVFormat: DatasetFormat {
    static let info = FormatInfo(
        name: "csv", title: "CSV", summary: "data/train.csv for pandas, and spreadsheets/train.csv for Excel.",
        mixesMedia: false, sharding: .perSplit, forms: .wholeWithFiles)

    private let columns: [ExportColumn]
    private let firstSplit: Split

    init(_ context: ExportContext) {
        let recording = ExportColumn("file_name", .string, "the path of the recording, relative to this folder") {
            ColumnValue($0.recordingPath)
        }
        let nullable = context.schema.nullable
        let cells = context.schema.jsonColumns.map { Self.flattened($0, isNullable: nullable.contains($0.name)) }
        columns = context.survey.hasAudio ? [recording].appending(cells) : cells
        firstSplit = context.firstSplit
    }

    var layout: FormatLayout {
        FormatLayout(
            mediaType: "text/csv", columns: columns,
            files: [
                ("data/SPLIT.csv", "the exact texts, for programs; a spreadsheet could evaluate them as formulas"),
                ("spreadsheets/SPLIT.csv", "the same rows, with an apostrophe before text that looks like a formula"),
            ],
            dataFilesPattern: { Self.path(of: $0) },
            // Otherwise the loader reads the text "NA" as missing, and "007" as a number.
            loaderOptions: [
                ("keep_default_na", .bool(false)), ("na_values", .flowList([.quoted("")])),
                ("features", HuggingFaceFeatures(columns).yaml),
            ],
            loadedFields: columns.map(\.field), tablePattern: { Self.path(of: $0) },
            notes: ["Lists are written as JSON."],
            usage: """
                import pandas

                data = pandas.read_csv("PATH/TO/THIS/FOLDER/\(Self.path(of: firstSplit))", \
                keep_default_na=False, dtype={"text": str})
                """)
    }

    func path(of shard: PlannedShard) -> String { Self.path(of: shard.split) }

    func makeWriter(for shard: PlannedShard, in folder: OutputFolder) throws(ExportError) -> any ShardWriter {
        try CSVWriter(
            columns: columns, in: folder, exact: folder.create(path(of: shard)),
            spreadsheet: folder.create("spreadsheets/\(shard.split.rawValue).csv"))
    }

    private static func path(of split: Split) -> String { "data/\(split.rawValue).csv" }

    /// Turns nested values into text. Nullable integers and booleans too, because pandas cannot load them as such.
    private static func flattened(_ column: ExportColumn, isNullable: Bool) -> ExportColumn {
        if column.type == .string || column.type == .float64 || (column.type == .int64 && !isNullable) { return column }
        return ExportColumn(column.name, .string, column.meaning) { record in
            let value = column.value(of: record)
            if case .null = value { return .null }
            return .string(value.text)
        }
    }
}

private final class CSVWriter: ShardWriter {
    private let columns: [ExportColumn]
    private let folder: OutputFolder
    private let exact: HashingWriter
    private let spreadsheet: HashingWriter
    private var line: [UInt8] = []

    init(
        columns: [ExportColumn], in folder: OutputFolder, exact: HashingWriter, spreadsheet: HashingWriter
    ) throws(ExportError) {
        self.columns = columns
        self.folder = folder
        self.exact = exact
        self.spreadsheet = spreadsheet
        // Excel needs a byte order mark to recognise UTF-8.
        try spreadsheet.write("\u{FEFF}")
        try writeRow(columns.map { .string($0.name) })
    }

    func write(_ record: ExportRecord) throws(ExportError) {
        if let media = record.media, let path = record.recordingPath {
            try folder.writeExampleFile(media.bytes, to: path)
        }
        for file in record.files { try folder.writeExampleFile(file.bytes, to: file.path) }
        try writeRow(columns.map { $0.value(of: record) })
    }

    func finish() throws(ExportError) {
        try exact.finish()
        try spreadsheet.finish()
    }

    private func writeRow(_ cells: [ColumnValue]) throws(ExportError) {
        encode(cells)
        try exact.write(line)
        if cells.contains(where: Self.looksLikeFormula) {
            encode(cells.map { Self.looksLikeFormula($0) ? .string("'" + $0.text) : $0 })
        }
        try spreadsheet.write(line)
    }

    private func encode(_ cells: [ColumnValue]) {
        line.removeAll(keepingCapacity: true)
        for (index, cell) in cells.enumerated() {
            if index > 0 { line.append(UInt8(ascii: ",")) }
            if case .null = cell { continue }
            var text = cell.text
            text.withUTF8 { line.appendCSVField(UnsafeRawBufferPointer($0)) }
        }
        line.append(UInt8(ascii: "\n"))
    }

    private static func looksLikeFormula(_ cell: ColumnValue) -> Bool {
        if case .string(let text) = cell { text.looksLikeFormula } else { false }
    }
}

extension ExportRecord {
    /// Keeps folders to at most 1,000 files.
    fileprivate var recordingPath: String? {
        media.map { "audio/\((example.ordinal / 1000).zeroPadded(to: 5))/\(example.key).\($0.encoding.rawValue)" }
    }
}
