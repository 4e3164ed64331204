internal import QuorumCore
internal import ServiceRecords
internal import TableIO

/// One Parquet table per split with numeric targets, groups and sample weights, as scikit-learn's `fit` takes them.
struct SklearnFormat: DatasetFormat {
    static let info = FormatInfo(
        name: "sklearn", title: "scikit-learn",
        summary: "data/train.parquet with numeric targets, groups and weights, for pandas and scikit-learn.",
        kinds: [.classification, .multilabel, .rating, .pairwise], media: [.text], sharding: .perSplit,
        impliedColumns: [.weight], forms: .texts)

    private static let targetsFile = "targets.json"

    private let kind: TaskKind
    private let classes: [String]
    private let targets: [ExportColumn]
    private let columns: [ExportColumn]
    private let firstSplit: Split

    static func obstacle(to question: QuestionSettings) -> Message? {
        question.choosesOptions ? "its options differ by task, so they are no classes" : nil
    }

    init(_ context: ExportContext) {
        kind = context.project.kind
        classes = kind.fixedLabels ?? context.project.labels
        targets = Self.targets(for: kind.answerShape, classes: classes)
        columns = targets.appending(context.schema.jsonColumns)
        firstSplit = context.firstSplit
    }

    var layout: FormatLayout {
        let inputs = kind.hasTextPair ? #"["text", "a", "b"]"# : #""text""#
        let target = kind.answerShape == .labels ? #"[f"target_{i}" for i in range(\#(classes.count))]"# : #""target""#
        return FormatLayout(
            mediaType: ParquetFormat.mediaType, columns: columns,
            files: [(Self.targetsFile, "the names of the target columns, and the classes in index order")],
            dataFilesPattern: { Self.path(of: $0) }, loadedFields: columns.map(\.field),
            tablePattern: { Self.path(of: $0) },
            usage: """
                import pandas

                data = pandas.read_parquet("PATH/TO/THIS/FOLDER/\(Self.path(of: firstSplit))")
                X, y = data[\(inputs)], data[\(target)]
                groups, sample_weight = data["group"], data["weight"]
                """)
    }

    func path(of shard: PlannedShard) -> String { Self.path(of: shard.split) }

    func makeWriter(for shard: PlannedShard, in folder: OutputFolder) throws(ExportError) -> any ShardWriter {
        try ColumnarShardWriter(.parquet, columns: columns, to: folder.create(path(of: shard)))
    }

    func writeIndex(of shards: [Manifest.Shard], in folder: OutputFolder) throws(ExportError) {
        try folder.writeJSON(to: Self.targetsFile) { json in
            json.array("columns") { json in for target in targets { json.string(target.name) } }
            json.array("classes") { json in for name in classes { json.string(name) } }
        }
    }

    private static func path(of split: Split) -> String { "data/\(split.rawValue).parquet" }

    private static func targets(for shape: AnswerShape, classes: [String]) -> [ExportColumn] {
        if shape == .labels { return classes.enumerated().map { indicator(of: $1, index: $0) } }
        if shape == .number {
            return [ExportColumn("target", .int64, "the rating") { ColumnValue(Int($0.example.label.label)) }]
        }
        let indices = Dictionary(zip(classes, 0...), uniquingKeysWith: { first, _ in first })
        let meaning = "the label's zero-based index in \(Markdown.codeList(classes))"
        return [ExportColumn("target", .int64, meaning) { ColumnValue(indices[$0.example.label.label]) }]
    }

    private static func indicator(of label: String, index: Int) -> ExportColumn {
        ExportColumn("target_\(index)", .int64, "1 if the labels include \(Markdown.code(label)), otherwise 0") {
            .int64(CanonicalAnswer.labels($0.example.label.label)?.contains(label) == true ? 1 : 0)
        }
    }
}
