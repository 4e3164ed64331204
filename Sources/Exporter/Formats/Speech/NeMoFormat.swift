internal import QuorumCore
internal import ServiceRecords

/// NVIDIA NeMo manifests: one JSON Lines file per split, which refers to recordings by relative path.
struct NeMoFormat: DatasetFormat {
    static let info = FormatInfo(
        name: "nemo", title: "NeMo", summary: "train_manifest.json and its recordings, for NVIDIA NeMo.",
        kinds: Set(TaskKind.allCases).subtracting([.segments]), media: [.audio], sharding: .perSplit)

    private let context: ExportContext
    private let columns: [ExportColumn]

    init(_ context: ExportContext) {
        self.context = context
        let path = ExportColumn("audio_filepath", .string, "the recording's path, relative to the manifest") {
            .string(Self.audioPath(of: $0))
        }
        columns = [path] + Self.sharedColumns(context)
    }

    var layout: FormatLayout {
        let datasets = context.shards.map {
            "  \($0.split.rawValue)_ds:\n    manifest_filepath: PATH/TO/THIS/FOLDER/\(path(of: $0))"
        }
        return FormatLayout(
            mediaType: "application/jsonlines", columns: columns,
            files: [
                ("SPLIT_manifest.json", "the columns below, one line per example"),
                ("audio/SPLIT/*/ID.flac", ExportSchema.recordingMeaning(sampleRate: context.survey.sampleRate)),
            ],
            usageLanguage: "yaml", usage: "model:\n" + datasets.joined(separator: "\n"))
    }

    func path(of shard: PlannedShard) -> String { "\(shard.split.rawValue)_manifest.json" }

    func makeWriter(for shard: PlannedShard, in folder: OutputFolder) throws(ExportError) -> any ShardWriter {
        let manifest = JSONLinesWriter(columns: columns, file: try folder.create(path(of: shard)))
        return ExampleFileWriter.recordings(index: manifest, folder: folder, path: Self.audioPath)
    }

    /// The columns that plain and tarred manifests have in common.
    static func sharedColumns(_ context: ExportContext) -> [ExportColumn] {
        let duration = ExportColumn("duration", .float64, "the recording's length in seconds") { record in
            record.example.audio.map { .float64($0.duration) } ?? .null
        }
        let language = ExportColumn("lang", .string, "the source's language") { ColumnValue($0.example.language) }
        return [duration, language, labelColumn(context)].compactMap { $0 } + context.schema.jsonColumns
    }

    /// NeMo reads ratings and label sets from `label`, too.
    private static func labelColumn(_ context: ExportContext) -> ExportColumn? {
        let kind = context.project.kind
        if kind == .rating { return context.schema[kind.answerColumn]?.renamed("label") }
        guard kind == .multilabel else { return nil }
        return ExportColumn("label", .string, "`labels` separated by spaces, with `_` for a space in a label") {
            let labels = CanonicalAnswer.labels($0.example.label.label) ?? []
            return .string(labels.map { PlainText.words($0).joined(separator: "_") }.joined(separator: " "))
        }
    }

    private static func audioPath(of record: ExportRecord) -> String {
        "audio/\(record.example.split.rawValue)/\(record.subfolder)/\(record.audioFileName)"
    }
}
