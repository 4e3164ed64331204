internal import QuorumCore

/// SubRip subtitles.
struct SRTFormat: TimelineFormat {
    static let info = FormatInfo.timeline(
        name: "srt", title: "SRT subtitles", summary: "One .srt file per source, for video players and editors.")
    static let fileExtension = "srt"

    init(_ context: ExportContext) {}

    var layout: FormatLayout {
        makeLayout(
            mediaType: "application/x-subrip", content: "one subtitle per example",
            note: "SRT has no escapes: `-->` in a transcript is written as `-- >`, and players may hide text in angle "
                + "brackets.",
            imports: "import webvtt", reader: "webvtt.from_srt(path)")
    }

    func document(of cues: [Cue], in source: Source) -> String {
        zip(1..., cues).map { number, cue in
            let text = (cue.voice.map { "\($0): " } ?? "") + PlainText.paragraph(cue.text)
            return """
                \(number)
                \(cue.start.clock(decimalMark: ",")) --> \(cue.end.clock(decimalMark: ","))
                \(PlainText.replacing(["-->": "-- >"], in: text))\n\n
                """
        }.joined()
    }
}
