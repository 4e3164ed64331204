package import LabelStore

/// The formats in which the finished cues of a `CaptionFile` can be had. The raw value is the file extension.
package enum CaptionDownload: String, CaseIterable, Sendable {
    case srt, vtt, txt

    private var format: any SubtitleFormat.Type { self == .srt ? SRTFormat.self : WebVTTFormat.self }

    /// Divides a transcript into cues anew.
    package func document(of transcript: CaptionTranscript, within limits: CaptionLimits) -> String {
        let file = CaptionFile(as: format, of: transcript, limits: limits)
        return self == .txt ? document(of: file.cues) : file.text
    }

    package func document(of cues: [CaptionFile.Entry]) -> String {
        guard self != .txt else { return cues.map { PlainText.singleLine($0.text) + "\n" }.joined() }
        func milliseconds(_ seconds: Double) -> Int { Int((seconds * 1000).rounded()) }
        return format.document(
            of: cues.map {
                Caption(text: format.shown($0.text, of: nil), start: milliseconds($0.start), end: milliseconds($0.end))
            })
    }
}
