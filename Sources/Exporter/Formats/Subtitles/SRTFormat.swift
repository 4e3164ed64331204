internal import QuorumCore

/// SubRip subtitles.
struct SRTFormat: SubtitleFormat {
    static let info = FormatInfo.timeline(
        name: "srt", title: "SRT subtitles", summary: "One .srt file per source, for video players and editors.")
    static let fileExtension = "srt"

    let limits: CaptionLimits?
    let plannedShards: [PlannedShard]

    init(_ context: ExportContext) {
        limits = context.options.captions
        plannedShards = context.shards
    }

    var layout: FormatLayout {
        makeLayout(
            mediaType: "application/x-subrip",
            content: limits != nil ? "captions, cut at sentences, clauses and pauses" : "one subtitle per example",
            note: "SRT has no escapes: `-->` in a transcript is written as `-- >`, and players may hide text in angle "
                + "brackets.",
            imports: "import webvtt", reader: "webvtt.from_srt(path)")
    }

    static func shown(_ text: String, of voice: String?) -> String {
        PlainText.replacing(["-->": "-- >"], in: (voice.map { "\($0): " } ?? "") + text)
    }

    static func document(of captions: [Caption]) -> String {
        zip(1..., captions).map { "\($0)\n\($1.times(decimalMark: ","))\n\($1.text)\n\n" }.joined()
    }

    static func document(ofBlocks blocks: [[Substring]]) -> String {
        zip(1..., blocks).map { "\($0)\n\($1.dropFirst().joined(separator: "\n"))\n\n" }.joined()
    }
}
