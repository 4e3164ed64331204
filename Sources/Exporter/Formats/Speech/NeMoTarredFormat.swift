internal import QuorumCore

/// NeMo's tarred datasets: tar files of recordings, with a manifest for each shard and one for the whole split.
struct NeMoTarredFormat: DatasetFormat {
    static let info = FormatInfo(
        name: "nemo-tarred", title: "NeMo, tarred",
        summary: "train/audio_0.tar and so on with their manifests, for NVIDIA NeMo.",
        kinds: Set(TaskKind.allCases).subtracting([.segments]), media: [.audio])

    static let overhead = TarFile.endLength

    private let context: ExportContext

    init(_ context: ExportContext) {
        self.context = context
    }

    static func footprint(of example: Example, mediaSize: Int64, extraSize: Int64, kind: TaskKind) -> Int64 {
        TarFile.footprint(of: mediaSize)
    }

    var layout: FormatLayout {
        let split = context.firstSplit
        let range = "_OP_0..\(context.shards.count { $0.split == split } - 1)_CL_"
        let folder = "PATH/TO/THIS/FOLDER/\(split.rawValue)"
        return FormatLayout(
            mediaType: "application/x-tar", columns: columns(shardID: 0),
            files: [
                ("SPLIT/audio_N.tar", "the recordings, as mono FLAC"),
                ("SPLIT/sharded_manifests/manifest_N.json", "the columns below, in the order of the tar file"),
                ("SPLIT/tarred_audio_manifest.json", "all manifests of the split in one file"),
            ],
            notes: ["Shards are filled by size, so their numbers of examples differ."], usageLanguage: "yaml",
            usage: """
                model:
                  \(split.rawValue)_ds:
                    use_lhotse: true
                    is_tarred: true
                    manifest_filepath: \(folder)/sharded_manifests/manifest_\(range).json
                    tarred_audio_filepaths: \(folder)/audio_\(range).tar
                """)
    }

    func path(of shard: PlannedShard) -> String { "\(shard.split.rawValue)/audio_\(shard.index).tar" }

    func makeWriter(for shard: PlannedShard, in folder: OutputFolder) throws(ExportError) -> any ShardWriter {
        let tar = TarFile(try folder.create(path(of: shard)))
        let manifest = try folder.create(manifestPath(of: shard))
        return NeMoTarWriter(
            tar: tar, manifest: JSONLinesWriter(columns: columns(shardID: shard.index), file: manifest))
    }

    func writeIndex(of shards: [Manifest.Shard], in folder: OutputFolder) throws(ExportError) {
        for split in context.survey.nonEmptySplits {
            let combined = try folder.create("\(split.rawValue)/tarred_audio_manifest.json")
            for shard in context.shards where shard.split == split {
                try folder.copy(manifestPath(of: shard), to: combined)
            }
        }
    }

    /// NeMo reserves `-sub` for segments that share a file.
    fileprivate static func memberName(of record: ExportRecord) -> String {
        PlainText.replacing(["-sub": "_sub"], in: record.audioFileName)
    }

    private func manifestPath(of shard: PlannedShard) -> String {
        "\(shard.split.rawValue)/sharded_manifests/manifest_\(shard.index).json"
    }

    private func columns(shardID: Int) -> [ExportColumn] {
        let member = ExportColumn("audio_filepath", .string, "the recording's name in the tar file") {
            .string(Self.memberName(of: $0))
        }
        let shard = ExportColumn("shard_id", .int64, "the number of the tar file") { _ in ColumnValue(shardID) }
        return [member, shard] + NeMoFormat.sharedColumns(context)
    }
}

private final class NeMoTarWriter: ShardWriter {
    private let tar: TarFile
    private let manifest: JSONLinesWriter

    init(tar: TarFile, manifest: JSONLinesWriter) {
        self.tar = tar
        self.manifest = manifest
    }

    func write(_ record: ExportRecord) throws(ExportError) {
        try tar.append(name: NeMoTarredFormat.memberName(of: record), try record.recording().media.bytes)
        try manifest.write(record)
    }

    func finish() throws(ExportError) {
        try tar.finish()
        try manifest.finish()
    }
}
