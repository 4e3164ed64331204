internal import QuorumCore
internal import ServiceRecords

/// A format with one text file per source, `SPLIT/SOURCE.EXT`, that places labels on the source's timeline.
protocol TimelineFormat: DatasetFormat {
    static var fileExtension: String { get }

    /// - Parameter cues: At least one, in order of time.
    func document(of cues: [Cue], in source: Source) -> String
}

extension TimelineFormat {
    static func skipReason(for example: Example) -> Message? {
        if let segments = example.segments { return segments.isEmpty ? "no segments" : nil }
        return PlainText.words(example.answer).isEmpty ? "empty transcript" : nil
    }

    static func sortKey(of example: Example) -> String? {
        example.ordinal.zeroPadded(to: 10) + (example.part?.number.zeroPadded(to: 10) ?? "")
    }

    func path(of shard: PlannedShard) -> String {
        let name = shard.source.map { ExampleKey(in: $0).sourceName } ?? String(shard.index)
        return "\(shard.split.rawValue)/\(name).\(Self.fileExtension)"
    }

    func makeWriter(for shard: PlannedShard, in folder: OutputFolder) throws(ExportError) -> any ShardWriter {
        TimelineWriter(format: self, path: path(of: shard), folder: folder)
    }

    /// - Parameters:
    ///   - content: What one file holds.
    ///   - imports: The Python statement that imports the reader.
    ///   - reader: A Python expression that reads the file at `path`.
    func makeLayout(mediaType: String, content: String, note: String, imports: String, reader: String) -> FormatLayout {
        let hasCaptions = self is any SubtitleFormat
        let captions = hasCaptions ? [("captions/NAME.\(Self.fileExtension)", "the same, named after the source")] : []
        return FormatLayout(
            mediaType: mediaType, columns: [], files: [("SPLIT/SOURCE.\(Self.fileExtension)", content)] + captions,
            notes: [
                note,
                "Times refer to the source files, which are not included; `lineage.jsonl` names them. A gap is not "
                    + "necessarily silence, because unsettled and filtered chunks are left out.",
            ],
            usage: """
                import glob
                \(imports)

                paths = sorted(glob.glob("PATH/TO/THIS/FOLDER/\(hasCaptions ? "captions" : "*")/*.\(Self.fileExtension)"))
                data = [\(reader) for path in paths]
                """)
    }
}

extension FormatInfo {
    /// Describes a `TimelineFormat`.
    static func timeline(
        name: String, aliases: [String] = [], title: String, summary: Message,
        kinds: Set<TaskKind> = [.transcription, .classification, .rating, .segments]
    ) -> FormatInfo {
        FormatInfo(
            name: name, aliases: aliases, title: title, summary: summary, kinds: kinds, media: [.audio],
            storesExtraColumns: false, needsRecordings: false, sharding: .perSource, suggestedTags: .keep)
    }
}

private final class TimelineWriter: ShardWriter {
    private let format: any TimelineFormat
    private let path: String
    private let folder: OutputFolder
    private var examples: [Example] = []

    init(format: any TimelineFormat, path: String, folder: OutputFolder) {
        self.format = format
        self.path = path
        self.folder = folder
    }

    func write(_ record: ExportRecord) { examples += record.example.segments ?? [record.example] }

    func finish() throws(ExportError) {
        guard let source = examples.first?.source else { return }
        let cues = Cue.sequence(of: examples.sorted { $0.ordinal < $1.ordinal })
        try folder.write(Array(format.document(of: cues, in: source).utf8), to: path)
    }
}
