internal import Consensus
internal import QuorumCore
internal import TextAlignment

/// The layout of the LJ Speech corpus, for text-to-speech. It has no splits, so each split is a corpus of its own.
struct LJSpeechFormat: DatasetFormat {
    static let info = FormatInfo(
        name: "ljspeech", title: "LJSpeech", summary: "train/metadata.csv and train/wavs/, for text-to-speech.",
        kinds: [.transcription], media: [.audio], storesExtraColumns: false, sharding: .perSplit, suggestedTags: .omit,
        checksPauses: true)

    private static let delimiter: Unicode.Scalar = "|"
    private static let maxPauseSeconds = 2.0

    private let firstSplit: Split
    private let wav: WAVConversion
    private let columns: [ExportColumn]

    init(_ context: ExportContext) {
        firstSplit = context.firstSplit
        wav = WAVConversion(context.schema.content, fallbackRate: 22_050)
        let text = ExportColumn("text", .string, "the transcript") { .string(Self.cell(of: $0.example.answer)) }
        let spoken = ExportColumn("normalized_text", .string, "its imported spelled-out form, or else the same again") {
            let imported = Self.spelledOut($0.example).flatMap { $0.isCurrent ? $0.text : nil }
            return .string(Self.cell(of: imported ?? $0.example.answer))
        }
        columns = [context.schema["id"], text, spoken].compactMap { $0 }
    }

    static func caveat(for example: Example) -> Message? {
        spelledOut(example)?.isCurrent == false
            ? "the transcript replaces the imported spelled-out text, which may no longer match it" : nil
    }

    static func caveat(forTimesOf example: Example, options: ExportOptions) -> Message? {
        let pauses = example.activity?.pauses(around: example.answer) ?? []
        guard pauses.contains(where: { $0.upperBound - $0.lowerBound > maxPauseSeconds }) else { return nil }
        return
            "the clip has a pause of more than 2 s, which a voice would learn; cut the recording into shorter tasks, "
            + "or at the segments of its transcript"
    }

    /// The imported `five dollars` for `$5`, if its words differ, and whether it was written for this very transcript.
    private static func spelledOut(_ example: Example) -> (text: String, isCurrent: Bool)? {
        let fields = example.importedFields
        let label = example.label.label
        guard let text = SpelledOutText.text(in: { fields[$0].text }), SpelledOutText.differs(text, from: label)
        else { return nil }
        let original = fields[SpelledOutText.originalField].text ?? ""
        return (
            TranscriptTags.removing(example.tagRemoval?.tags ?? [], fromNormalised: text),
            PlainText.words(original) == PlainText.words(label)
        )
    }

    static func skipReason(for example: Example) -> Message? {
        let words = PlainText.words(example.normalizedText, delimiter: delimiter)
        return words.allSatisfy { $0 == "[silence]" } ? "no speech" : nil
    }

    /// Piper reads the file as CSV, in which a cell that starts with `"` runs on to the next one, even lines later.
    /// Other readers know no quoting, so such a transcript gets typographic quotation marks instead.
    private static func cell(of text: String) -> String {
        let line = PlainText.singleLine(text, delimiter: delimiter)
        guard line.unicodeScalars.first == "\"" else { return line }
        var cell = String.UnicodeScalarView()
        for scalar in line.unicodeScalars {
            let opens = cell.last.map { " ([“".unicodeScalars.contains($0) } ?? true
            cell.append(scalar != "\"" ? scalar : opens ? "“" : "”")
        }
        return String(cell)
    }

    var layout: FormatLayout {
        FormatLayout(
            mediaType: "text/plain", columns: columns,
            files: [
                ("SPLIT/metadata.csv", "the columns below, separated by pipes, without a header or quoting"),
                ("SPLIT/wavs/ID.wav", wav.meaning),
            ],
            notes: [
                "Pipes, tabs and line breaks in transcripts are replaced by spaces. A transcript that starts with "
                    + "a quotation mark has typographic ones. The third column spells out numbers only if the "
                    + "imported corpus did."
            ],
            usage: """
                from lhotse.recipes import prepare_ljspeech

                data = prepare_ljspeech("PATH/TO/THIS/FOLDER/\(firstSplit.rawValue)")
                """)
    }

    func path(of shard: PlannedShard) -> String { "\(shard.split.rawValue)/metadata.csv" }

    func transcode(_ media: MediaFile, of example: Example) throws(ExportError) -> MediaFile {
        try wav.convert(media, of: example)
    }

    func makeWriter(for shard: PlannedShard, in folder: OutputFolder) throws(ExportError) -> any ShardWriter {
        let file = try folder.create(path(of: shard))
        let table = UnquotedTableWriter(columns: columns, delimiter: Self.delimiter, file: file)
        return ExampleFileWriter.recordings(index: table, folder: folder) {
            "\(shard.split.rawValue)/wavs/\($0.audioFileName)"
        }
    }
}
