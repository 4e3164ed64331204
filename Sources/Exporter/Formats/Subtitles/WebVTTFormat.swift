internal import QuorumCore

/// WebVTT subtitles.
struct WebVTTFormat: SubtitleFormat {
    static let info = FormatInfo.timeline(
        name: "webvtt", aliases: ["vtt"], title: "WebVTT subtitles", summary: "One .vtt file per source, for browsers.")
    static let fileExtension = "vtt"

    let limits: CaptionLimits?
    let plannedShards: [PlannedShard]

    init(_ context: ExportContext) {
        limits = context.options.captions
        plannedShards = context.shards
    }

    var layout: FormatLayout {
        makeLayout(
            mediaType: "text/vtt",
            content: limits != nil
                ? "captions, cut at sentences, clauses and pauses"
                : "one cue per example, identified by the example's ID",
            note: "`&`, `<` and `>` are escaped as in HTML. `html.unescape` restores them.", imports: "import webvtt",
            reader: "webvtt.read(path)")
    }

    static func shown(_ text: String, of voice: String?) -> String { text }

    static func document(of captions: [Caption]) -> String {
        let escaped = XMLEscaping.content.escaped
        let blocks = captions.map { caption -> String in
            let text = (caption.voice.map { "<v \(escaped($0))>" } ?? "") + escaped(caption.text)
            return [caption.id, caption.times(decimalMark: "."), text].compactMap(\.self).joined(separator: "\n")
        }
        return "WEBVTT\n\n\(blocks.joined(separator: "\n\n"))\n"
    }

    static func document(ofBlocks blocks: [[Substring]]) -> String {
        "WEBVTT\n" + blocks.map { "\n\($0.joined(separator: "\n"))\n" }.joined()
    }
}
