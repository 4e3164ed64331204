package import QuorumCore
internal import TextAlignment

/// The captions of a recording that is in no project.
package struct CaptionFile {
    /// A cue, in seconds.
    package struct Entry: Sendable, Codable {
        let start: Double
        let end: Double
        let text: String
    }

    /// What a model heard in one chunk, in seconds of the recording.
    package struct Passage {
        let transcript: TimedText
        let timed: TimedWords

        /// - Parameters:
        ///   - words: Their times are final, like those of an imported file.
        ///   - pauses: For estimating the times of other words.
        package init(_ transcript: TimedText, words: [TimedText], pauses: [Range<Double>]) {
            let time = transcript.start...transcript.end
            self.transcript = transcript
            timed = TimedWords(
                PlainText.singleLine(transcript.text), during: time, timings: [Timing(words, from: .file)],
                activity: SpeechActivity(during: time, pauses: pauses))
        }
    }

    private static let formats: [any SubtitleFormat.Type] = [SRTFormat.self, WebVTTFormat.self]

    package let text: String
    package let cues: [Entry]
    /// The number of chunks that were divided at estimated times.
    package let estimatedChunks: Int

    package static func canWrite(_ path: String) -> Bool { format(of: path) != nil }

    /// - Parameters:
    ///   - path: Its extension chooses the format.
    ///   - chunks: In order of time.
    package init(at path: String, chunks: [Passage], language: String?, limits: CaptionLimits) {
        let format = Self.format(of: path) ?? SRTFormat.self
        let timed = chunks.map(\.timed)
        let captions = Caption.timeline(
            of: Caption.cut(timed.map { format.shown($0.words, of: nil) }, in: language, within: limits),
            duration: chunks.last?.transcript.end ?? 0, within: limits)
        text = format.document(of: captions)
        cues = captions.map { Entry(start: Double($0.start) / 1000, end: Double($0.end) / 1000, text: $0.text) }
        estimatedChunks = timed.count { Caption.needsEstimates(for: $0, in: language, within: limits) }
    }

    private static func format(of path: String) -> (any SubtitleFormat.Type)? {
        formats.first { path.lowercased().hasSuffix("." + $0.fileExtension) }
    }
}
