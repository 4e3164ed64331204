internal import QuorumCore

/// WebVTT subtitles.
struct WebVTTFormat: TimelineFormat {
    static let info = FormatInfo.timeline(
        name: "webvtt", aliases: ["vtt"], title: "WebVTT subtitles", summary: "One .vtt file per source, for browsers.")
    static let fileExtension = "vtt"

    init(_ context: ExportContext) {}

    var layout: FormatLayout {
        makeLayout(
            mediaType: "text/vtt", content: "one cue per example, identified by the example's ID",
            note: "`&`, `<` and `>` are escaped as in HTML. `html.unescape` restores them.", imports: "import webvtt",
            reader: "webvtt.read(path)")
    }

    func document(of cues: [Cue], in source: Source) -> String {
        func escaped(_ text: String) -> String {
            PlainText.replacing(["&": "&amp;", "<": "&lt;", ">": "&gt;"], in: text)
        }
        let blocks = cues.map { cue in
            """
            \(cue.example.key)
            \(cue.start.clock(decimalMark: ".")) --> \(cue.end.clock(decimalMark: "."))
            \(cue.voice.map { "<v \(escaped($0))>" } ?? "")\(escaped(PlainText.paragraph(cue.text)))
            """
        }
        return "WEBVTT\n\n\(blocks.joined(separator: "\n\n"))\n"
    }
}
