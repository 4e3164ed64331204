internal import Crypto
internal import QuorumCore
internal import ServiceRecords
internal import TableIO

/// Kaldi data directories. Each example is a recording with one utterance, whose ID is `SPEAKER-KEY`.
struct KaldiFormat: DatasetFormat {
    static let info = FormatInfo(
        name: "kaldi", title: "Kaldi", summary: "data/train/ with wav.scp, segments, text and utt2spk, for Kaldi.",
        kinds: [.transcription, .classification], media: [.audio], storesExtraColumns: false, sharding: .perSplit,
        suggestedTags: .keep)

    /// `validate_data_dir.sh` rejects a directory whose `text` has any of these words.
    private static let reservedWords = ["<s>", "</s>", "#0"].map { Array($0.utf8) }

    private let context: ExportContext
    private let wav: WAVConversion

    init(_ context: ExportContext) {
        self.context = context
        wav = WAVConversion(context.schema.content, fallbackRate: 16_000)
    }

    static func skipReason(for example: Example) -> Message? {
        guard !example.answer.isEmpty else { return "empty transcript" }
        let text = Array(" \(example.answer) ".utf8)
        let hasReservedWord = reservedWords.flatMap { text.ranges(of: $0) }.contains {
            !isWordByte(text[$0.lowerBound - 1]) && !isWordByte(text[$0.upperBound])
        }
        return hasReservedWord ? "reserved word" : nil
    }

    static func sortKey(of example: Example) -> String? { UtteranceID(example).text }

    var layout: FormatLayout {
        FormatLayout(
            mediaType: "text/plain", columns: [],
            files: [
                ("data/SPLIT/text", "each utterance's transcript or label, on one line"),
                ("data/SPLIT/wav.scp", "each recording's path, relative to this folder"),
                ("data/SPLIT/segments", "each utterance's recording, whose ID is the example's in `lineage.jsonl`"),
                ("data/SPLIT/{utt2spk,spk2utt}", "the speakers"),
                ("data/SPLIT/{utt2dur,reco2dur}", "the lengths in seconds"),
                ("data/SPLIT/utt2lang", "the languages, if every utterance has one"),
                ("wav/SPLIT/*/ID.wav", wav.meaning),
            ],
            notes: ["For a Kaldi recipe, copy `data/` and link `wav/` into the recipe's directory."],
            usage: """
                import os
                from lhotse.kaldi import load_kaldi_data_dir

                os.chdir("PATH/TO/THIS/FOLDER")
                folder = "data/\(context.firstSplit.rawValue)"
                recordings, supervisions, _ = load_kaldi_data_dir(folder, \(wav.sampleRate))
                """)
    }

    func path(of shard: PlannedShard) -> String { "data/\(shard.split.rawValue)/text" }

    func transcode(_ media: MediaFile, of example: Example) throws(ExportError) -> MediaFile {
        try wav.convert(media, of: example)
    }

    func makeWriter(for shard: PlannedShard, in folder: OutputFolder) throws(ExportError) -> any ShardWriter {
        KaldiWriter(split: shard.split, sampleRate: wav.sampleRate, folder: folder)
    }
}

/// Kaldi requires that sorting by utterance also sorts by speaker. For speakers such as `ann` and `ann-2`, that holds
/// only if every character of a speaker's ID sorts after the hyphen that follows it.
private struct UtteranceID {
    let text: String

    var speaker: String { String(text.prefix { $0 != "-" }) }
    var recording: String { String(text.drop { $0 != "-" }.dropFirst()) }

    init(text: String) {
        self.text = text
    }

    init(_ example: Example) {
        let speaker: String
        let name = Array(example.speaker.utf8)
        if !name.isEmpty, name.allSatisfy(isWordByte) {
            speaker = example.speaker
        } else {
            // The hash keeps apart names that differ only in the dropped characters.
            let words = name.split { !isWordByte($0) }.map { String(decoding: $0, as: UTF8.self) }
            speaker = (words + [String(SHA256.hash(data: name).hexadecimal.prefix(12))]).joined(separator: "_")
        }
        text = "\(speaker)-\(example.key)"
    }
}

private func isWordByte(_ byte: UInt8) -> Bool {
    switch Unicode.Scalar(byte) {
    case "0"..."9", "A"..."Z", "_", "a"..."z": true
    default: false
    }
}

/// Streams the recordings, but holds a split's IDs and transcripts, because every table must be sorted.
private final class KaldiWriter: ShardWriter {
    private let split: Split
    private let sampleRate: Int
    private let folder: OutputFolder
    // These have one element per utterance. A `String` for each field would take three times the memory.
    private var ids = UTF8Column()
    private var texts = UTF8Column()
    private var languages = UTF8Column()
    private var subfolders = UTF8Column()
    private var durations: [Double] = []

    init(split: Split, sampleRate: Int, folder: OutputFolder) {
        self.split = split
        self.sampleRate = sampleRate
        self.folder = folder
    }

    func write(_ record: ExportRecord) throws(ExportError) {
        let example = record.example
        let (media, span) = try record.recording()
        try folder.writeExampleFile(media.bytes, to: path(of: example.key, in: record.subfolder))
        ids.append(UtteranceID(example).text.utf8)
        texts.append(PlainText.singleLine(example.answer).utf8)
        languages.append(PlainText.words(example.language ?? "").joined(separator: "_").utf8)
        subfolders.append(record.subfolder.utf8)
        durations.append(duration(of: span))
    }

    func finish() throws(ExportError) {
        let recordings = UTF8Column((0..<ids.count).lazy.map { self.id($0).recording })
        let byRecording = recordings.sortedRows()
        try writeTable("wav.scp", byRecording) { row in
            let recording = recordings.string(row)
            return "\(recording) \(path(of: recording, in: subfolders.string(row)))"
        }
        try writeTable("reco2dur", byRecording) { "\(recordings.string($0)) \(durations[$0])" }

        let byID = ids.sortedRows()
        try writeTable("text", byID) {
            texts.range($0).isEmpty ? ids.string($0) : "\(ids.string($0)) \(texts.string($0))"
        }
        try writeTable("segments", byID) { "\(ids.string($0)) \(recordings.string($0)) 0 \(durations[$0])" }
        try writeTable("utt2dur", byID) { "\(ids.string($0)) \(durations[$0])" }
        try writeTable("utt2spk", byID) { "\(ids.string($0)) \(id($0).speaker)" }
        if byID.allSatisfy({ !languages.range($0).isEmpty }) {
            try writeTable("utt2lang", byID) { "\(ids.string($0)) \(languages.string($0))" }
        }
        try writeSpeakers(byID)
    }

    private func id(_ row: Int) -> UtteranceID { UtteranceID(text: ids.string(row)) }

    private func path(of recording: String, in subfolder: String) -> String {
        "wav/\(split.rawValue)/\(subfolder)/\(recording).wav"
    }

    /// `kaldiio` truncates `duration * rate`, so a quotient that was rounded down would lose the last sample.
    private func duration(of span: AudioSpan) -> Double {
        let (samples, rate) = (Double(span.sampleCount(at: sampleRate)), Double(sampleRate))
        let seconds = samples / rate
        return seconds * rate < samples ? seconds.nextUp : seconds
    }

    private func writeTable(_ name: String, _ rows: [Int], line: (Int) -> String) throws(ExportError) {
        let file = try createTable(name)
        for row in rows { try file.write(line(row) + "\n") }
        try file.finish()
    }

    /// - Parameter rows: Sorted by ID, which keeps each speaker's utterances together.
    private func writeSpeakers(_ rows: [Int]) throws(ExportError) {
        let file = try createTable("spk2utt")
        var speaker: String?
        for row in rows {
            let id = self.id(row)
            if id.speaker != speaker { try file.write(speaker == nil ? id.speaker : "\n" + id.speaker) }
            speaker = id.speaker
            try file.write(" " + id.text)
        }
        try file.write("\n")
        try file.finish()
    }

    private func createTable(_ name: String) throws(ExportError) -> HashingWriter {
        try folder.create("data/\(split.rawValue)/\(name)")
    }
}
