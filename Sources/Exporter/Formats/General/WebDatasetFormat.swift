internal import LabelStore
internal import QuorumCore
internal import ServiceRecords

/// Tar files in which each example is a run of members named `KEY.EXT`, sorted by extension.
struct WebDatasetFormat: DatasetFormat {
    static let info = FormatInfo(
        name: "webdataset", title: "WebDataset", summary: "train-000000.tar and so on, for webdataset.WebDataset.",
        storesFeatures: true, forms: .wholeWithFiles)

    static let overhead = TarFile.endLength
    /// An upper bound on the bytes that the default keys and numbers take in `KEY.json`.
    private static let jsonOverhead = 200

    private let context: ExportContext

    init(_ context: ExportContext) {
        self.context = context
    }

    static func footprint(of example: Example, mediaSize: Int64, extraSize: Int64, kind: TaskKind) -> Int64 {
        var strings = JSONBuilder()
        for case let text? in example.strings { strings.string(text) }
        var total = TarFile.footprint(of: Int64(strings.count + jsonOverhead) + extraSize)
        let files = example.task.files.map { Int64($0.bytes) }
        total += files.reduce(0) { $0 + TarFile.footprint(of: $1) }
        if example.audio != nil { total += TarFile.footprint(of: mediaSize - files.reduce(0, +)) }
        if let text = kind.textMember(of: example) { total += TarFile.footprint(of: Int64(text.utf8.count)) }
        // Any class index fits in one tar block, so its exact length does not matter.
        if kind.hasClassIndex { total += TarFile.footprint(of: 1) }
        return total
    }

    var layout: FormatLayout {
        let members = self.members
        return FormatLayout(
            mediaType: "application/x-tar", columns: context.schema.jsonColumns,
            files: members.map { ("KEY.\($0.field.name)", $0.meaning) }
                + (context.survey.hasFiles ? [("KEY.FIELD.EXT", "a file of a field; `KEY.json` has its name")] : []),
            dataFilesPattern: { "\($0.rawValue)-*.tar" },
            // The names of the files depend on their formats, so `datasets` has to infer them.
            loadedFields: context.survey.hasFiles
                ? nil : members.map(\.field) + [ColumnField("__key__", .string), ColumnField("__url__", .string)],
            usage: """
                import glob
                import webdataset

                shards = sorted(glob.glob("PATH/TO/THIS/FOLDER/\(context.firstSplit.rawValue)-*.tar"))
                data = webdataset.WebDataset(shards, shardshuffle=False)
                """)
    }

    func path(of shard: PlannedShard) -> String { "\(shard.split.rawValue)-\(shard.index.zeroPadded(to: 6)).tar" }

    func makeWriter(for shard: PlannedShard, in folder: OutputFolder) throws(ExportError) -> any ShardWriter {
        WebDatasetWriter(context, tar: TarFile(try folder.create(path(of: shard))))
    }

    private var members: [(field: ColumnField, meaning: String)] {
        let kind = context.project.kind
        let schema = context.schema
        var members: [(field: ColumnField, meaning: String)] = []
        if kind.hasClassIndex, !context.project.labels.isEmpty {
            let indices = context.project.labels.enumerated().map { "\($0) is \(Markdown.code($1))" }
            members.append((ColumnField("cls", .int64), "the label's index: " + indices.joined(separator: ", ")))
        }
        if schema.content.hasAudio, let audio = schema.columns.first {
            members.append((ColumnField("flac", audio.type), audio.meaning))
        }
        members.append((ColumnField("json", .structure(schema.jsonColumns.map(\.field))), "the columns below"))
        if let features = schema.featureColumn { members.append((ColumnField("npy", features.type), features.meaning)) }
        if kind.answerShape == .text {
            members.append((ColumnField("txt", .string), "the transcript"))
        } else if schema.content.hasPassages, !kind.hasTextPair {
            members.append((ColumnField("txt", .string), "the text that was labeled"))
        }
        return members
    }
}

private final class WebDatasetWriter: ShardWriter {
    private let tar: TarFile
    private let kind: TaskKind
    private let columns: [ExportColumn]
    private let classIndices: [String: Int]

    init(_ context: ExportContext, tar: TarFile) {
        self.tar = tar
        kind = context.project.kind
        columns = context.schema.jsonColumns
        classIndices = Dictionary(zip(context.project.labels, 0...), uniquingKeysWith: { first, _ in first })
    }

    func write(_ record: ExportRecord) throws(ExportError) {
        let example = record.example
        var record = record
        let fields = example.task.view.form.fileFields.flatMap { field in
            example.task.fields.files(in: field).indices.map {
                field.name.lowercased() + (field.isList ? ".\($0)" : "")
            }
        }
        let suffixes = zip(fields, record.files).map { "\($0).\($1.fileExtension)" }
        for index in suffixes.indices { record.files[index].path = "\(example.key).\(suffixes[index])" }
        var json = JSONBuilder()
        json.object { $0.members(of: record, columns: columns) }
        var members: [(suffix: String, content: [UInt8])] = [("json", json.bytes)]
        members += zip(suffixes, record.files).map { ($0, $1.bytes) }
        if let media = record.media { members.append((media.encoding.rawValue, media.bytes)) }
        if let features = record.features { members.append(("npy", features.npy)) }
        if let text = kind.textMember(of: example) { members.append(("txt", Array(text.utf8))) }
        if kind.hasClassIndex, !classIndices.isEmpty {
            members.append(("cls", Array(String(try classIndex(of: example)).utf8)))
        }
        for member in members.sorted(by: { $0.suffix < $1.suffix }) {
            try tar.append(name: "\(example.key).\(member.suffix)", member.content)
        }
    }

    func finish() throws(ExportError) { try tar.finish() }

    private func classIndex(of example: Example) throws(ExportError) -> Int {
        guard let index = classIndices[example.label.label] else {
            throw ExportError(
                .format, example.chunkDescription,
                "its label \"\(example.label.label)\" is not one of the project's labels",
                remedy: "export as parquet or jsonl, which write labels as text")
        }
        return index
    }
}

extension TaskKind {
    /// Whether an answer is exactly one of the project's own labels.
    fileprivate var hasClassIndex: Bool { answerShape == .label && hasLabels }

    /// The content of `KEY.txt`. The texts of a pair appear only in `KEY.json`.
    fileprivate func textMember(of example: Example) -> String? {
        if answerShape == .text { return example.answer }
        return hasTextPair ? nil : example.passage?.text
    }
}
