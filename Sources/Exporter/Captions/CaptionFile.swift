package import LabelStore
internal import QuorumCore
internal import TextAlignment

/// The captions of a recording that is in no project.
package struct CaptionFile {
    /// A cue, in seconds.
    package struct Entry: Sendable, Codable {
        let start: Double
        let end: Double
        let text: String
    }

    private static let formats: [any SubtitleFormat.Type] = [SRTFormat.self, WebVTTFormat.self]

    package let text: String
    package let cues: [Entry]
    /// The number of chunks that were divided at estimated times.
    package let estimatedChunks: Int

    package static func canWrite(_ path: String) -> Bool { format(of: path) != nil }

    /// - Parameter path: Its extension chooses the format.
    package init(at path: String, of transcript: CaptionTranscript, limits: CaptionLimits) {
        self.init(as: Self.format(of: path) ?? SRTFormat.self, of: transcript, limits: limits)
    }

    init(as format: any SubtitleFormat.Type, of transcript: CaptionTranscript, limits: CaptionLimits) {
        let language = transcript.language
        let timed = transcript.chunks.map { transcript.isFromCues ? TimedWords(cue: $0.transcript) : TimedWords($0) }
        let captions = Caption.timeline(
            of: Caption.cut(timed.map { format.shown($0.words, of: nil) }, in: language, within: limits),
            duration: transcript.chunks.last?.transcript.end ?? 0, within: limits)
        text = format.document(of: captions)
        cues = captions.map { Entry(start: Double($0.start) / 1000, end: Double($0.end) / 1000, text: $0.text) }
        estimatedChunks = timed.count { Caption.needsEstimates(for: $0, in: language, within: limits) }
    }

    private static func format(of path: String) -> (any SubtitleFormat.Type)? {
        formats.first { path.lowercased().hasSuffix("." + $0.fileExtension) }
    }
}

extension TimedWords {
    /// The times of the chunk's words are final, like those of an imported file.
    fileprivate init(_ chunk: CaptionTranscript.Chunk) {
        let time = chunk.transcript.start...chunk.transcript.end
        self.init(
            PlainText.singleLine(chunk.transcript.text), during: time,
            timings: [Timing(chunk.words.map(\.timed), from: .file)],
            activity: SpeechActivity(during: time, pauses: chunk.pauses))
    }

    /// Joins the lines of a finished cue. The cue keeps its times unless the new limits divide it.
    fileprivate init(cue: TimedText) {
        let text = cue.text.split(separator: "\n").map(String.init).reduce("") {
            $0 + (WordBreaks.needsSpace(between: $0, and: $1) ? " " : "") + $1
        }
        let joined = TimedText(text, start: cue.start, end: cue.end, kind: .cue)
        self.init(text, during: cue.start...cue.end, timings: [Timing([joined], from: .file)], activity: nil)
    }
}
