internal import QuorumCore
internal import ServiceRecords
internal import TextAlignment

/// NIST's time-marked words.
///
/// The files have no `;;` comment on estimated times, because Lhotse's reader fails on comments.
struct CTMFormat: TimelineFormat {
    static let info = FormatInfo.timeline(
        name: "ctm", title: "CTM", summary: "One .ctm file per source, with the time of each word.",
        kinds: [.transcription])
    static let fileExtension = "ctm"

    private let hasTimings: Bool

    init(_ context: ExportContext) { hasTimings = context.timingRevision != nil }

    static func usesWordTimes(with options: ExportOptions) -> Bool { true }

    static func caveat(forTimesOf example: Example, options: ExportOptions) -> Message? { example.wordTimesCaveat }

    var layout: FormatLayout {
        makeLayout(
            mediaType: "text/plain", content: "one line per word: source, channel, start, duration and word",
            note: hasTimings
                ? "Words have the times that a model or an imported file gave them. Other times are estimated, and the "
                    + "warnings in `manifest.json` count the rows with such words."
                : "**Word times are not alignments.** They are estimated from the pauses in each chunk, the "
                    + "punctuation and the lengths of the words.",
            imports: "from pathlib import Path",
            reader: #"[line.split() for line in Path(path).read_text("utf-8").splitlines()]"#)
    }

    func document(of cues: [Cue], in source: Source) -> String {
        let recording = ExampleKey(in: source).sourceName
        let lines = cues.flatMap { cue in
            cue.example.listedWords.map { word -> String in
                let time = Tier.Interval(word)
                let channel = (cue.example.audio?.channel ?? 0) + 1
                let duration = CueTime(microseconds: time.end.microseconds - time.start.microseconds)
                return "\(recording) \(channel) \(time.start.decimal) \(duration.decimal) \(word.text)\n"
            }
        }
        return lines.joined()
    }
}
