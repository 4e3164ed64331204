internal import QuorumCore
internal import ServiceRecords

/// Sound events as AudioSet's strong labels, and again in the layout of DCASE, which the scoring tools read.
struct AudioSetFormat: DatasetFormat {
    private typealias Table = ClipTablesWriter.Table

    static let info = FormatInfo(
        name: "audioset", title: "AudioSet", summary: "train.tsv with timed sound events, and their recordings.",
        kinds: [.segments], media: [.audio], storesExtraColumns: false, sharding: .perSplit)

    private let context: ExportContext

    init(_ context: ExportContext) { self.context = context }

    static func obstacle(to question: QuestionSettings) -> Message? {
        question.hasLabels ? nil : "its segments have speakers, and sound events need labels"
    }

    var layout: FormatLayout {
        FormatLayout(
            mediaType: "text/tab-separated-values", columns: [],
            files: [
                ("SPLIT.tsv", "one line per event: the example's ID, start and end in seconds, and the label"),
                ("mid_to_display_name.tsv", "the labels, each of which is its own ID"),
                ("audio/ID.flac", ExportSchema.recordingMeaning(sampleRate: context.survey.sampleRate)),
                ("dcase/SPLIT.tsv", "the same events for `sed_eval`, with a line for each recording that has none"),
                ("dcase/SPLIT_durations.tsv", "the length of each recording"),
            ],
            usage: """
                import pandas

                data = pandas.read_csv("PATH/TO/THIS/FOLDER/\(context.firstSplit.rawValue).tsv", sep="\\t")
                """)
    }

    func path(of shard: PlannedShard) -> String { "\(shard.split.rawValue).tsv" }

    func makeWriter(for shard: PlannedShard, in folder: OutputFolder) throws(ExportError) -> any ShardWriter {
        let split = shard.split.rawValue
        let strong = Table(path: path(of: shard), header: "segment_id\tstart_time_seconds\tend_time_seconds\tlabel") {
            Self.lines(of: $1, in: $0.key)
        }
        let events = Table(path: "dcase/\(split).tsv", header: "filename\tonset\toffset\tevent_label") {
            // sed_eval fails on empty cells, but not on missing ones.
            $1.isEmpty ? ["\($0.key).flac"] : Self.lines(of: $1, in: "\($0.key).flac")
        }
        let durations = Table(path: "dcase/\(split)_durations.tsv", header: "filename\tduration") { clip, _ in
            ["\(clip.key).flac\t\(CueTime(seconds: clip.audio?.duration ?? 0).decimal)"]
        }
        let index = try ClipTablesWriter([strong, events, durations], in: folder)
        return ExampleFileWriter.recordings(index: index, folder: folder) { "audio/\($0.audioFileName)" }
    }

    func writeIndex(of shards: [Manifest.Shard], in folder: OutputFolder) throws(ExportError) {
        let lines = context.project.labels.map(Self.cell).map { "\($0)\t\($0)\n" }
        try folder.write(Array(lines.joined().utf8), to: "mid_to_display_name.tsv")
    }

    private static func lines(of segments: [Example], in clip: String) -> [String] {
        segments.compactMap(\.utterance).map {
            "\(clip)\t\(CueTime(seconds: $0.start).decimal)\t\(CueTime(seconds: $0.end).decimal)\t\(cell($0.track))"
        }
    }

    /// Readers take a leading `"` for the start of a quoted cell.
    private static func cell(_ label: String) -> String {
        let line = PlainText.singleLine(label)
        return line.unicodeScalars.first == "\"" ? "\"\(PlainText.replacing(["\"": "\"\""], in: line))\"" : line
    }
}
