package import QuorumCore
internal import TextAlignment

/// The captions of a recording that is in no project.
package struct CaptionFile {
    /// A cue, in seconds.
    package struct Entry: Sendable, Encodable {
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

    /// - Parameters:
    ///   - path: Its extension chooses the format.
    ///   - chunks: The transcript of each chunk with its timed words, in order of time.
    package init(at path: String, chunks: [(transcript: TimedText, words: [TimedText])], limits: CaptionLimits) {
        let format = Self.format(of: path) ?? SRTFormat.self
        let timed = chunks.map { chunk, words in
            TimedWords(
                PlainText.singleLine(chunk.text), during: chunk.start...chunk.end,
                timings: [Timing(words, from: .model)])
        }
        let captions = Caption.timeline(
            of: Caption.cut(timed.map { format.shown($0.words, of: nil) }, within: limits),
            duration: chunks.last?.transcript.end ?? 0)
        text = format.document(of: captions)
        cues = captions.map { Entry(start: Double($0.start) / 1000, end: Double($0.end) / 1000, text: $0.text) }
        estimatedChunks = timed.count { Caption.needsEstimates(for: $0, within: limits) }
    }

    private static func format(of path: String) -> (any SubtitleFormat.Type)? {
        formats.first { path.lowercased().hasSuffix("." + $0.fileExtension) }
    }
}
