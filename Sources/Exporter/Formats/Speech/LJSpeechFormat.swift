internal import QuorumCore

/// The layout of the LJ Speech corpus, for text-to-speech. It has no splits, so each split is a corpus of its own.
struct LJSpeechFormat: DatasetFormat {
    static let info = FormatInfo(
        name: "ljspeech", title: "LJSpeech", summary: "train/metadata.csv and train/wavs/, for text-to-speech.",
        kinds: [.transcription], media: [.audio], storesExtraColumns: false, sharding: .perSplit, suggestedTags: .omit)

    private static let delimiter: Unicode.Scalar = "|"

    private let firstSplit: Split
    private let wav: WAVConversion
    private let columns: [ExportColumn]

    init(_ context: ExportContext) {
        firstSplit = context.firstSplit
        wav = WAVConversion(context.schema.content, fallbackRate: 22_050)
        let texts = [("text", "the transcript"), ("normalized_text", "the same again, for Piper and Coqui")]
        columns =
            [context.schema["id"]].compactMap { $0 }
            + texts.map { name, meaning in
                ExportColumn(name, .string, meaning) { .string(Self.cell(of: $0.example)) }
            }
    }

    static func skipReason(for example: Example) -> Message? {
        let words = PlainText.words(example.normalizedText, delimiter: delimiter)
        return words.allSatisfy { $0 == "[silence]" } ? "no speech" : nil
    }

    /// Piper reads the file as CSV, in which a cell that starts with `"` runs on to the next one, even lines later.
    /// Other readers know no quoting, so such a transcript gets typographic quotation marks instead.
    private static func cell(of example: Example) -> String {
        let line = PlainText.singleLine(example.answer, delimiter: delimiter)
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
                    + "a quotation mark has typographic ones. Unlike in the LJ Speech corpus, the third column does "
                    + "not spell out numbers."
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
