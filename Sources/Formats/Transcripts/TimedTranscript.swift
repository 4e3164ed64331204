/// What was said in one recording, and when. Times are seconds from the recording's start.
package struct TimedTranscript: Sendable, Hashable {
    /// A cue, an utterance or a speaker's turn.
    package struct Segment: Sendable, Hashable {
        package var start: Double
        package var end: Double
        /// Empty if the file only says that somebody speaks.
        package var text: String
        package var speaker: String?
        /// Whether the file says that the speaker's name stands for somebody else in other recordings.
        package var isSpeakerLocal = false
        /// Zero-based; nil if the file names no channel.
        package var channel: Int?
        /// Empty if the file has no times for words.
        package var words: [Word]
        /// The recogniser's confidence, in 0...1.
        package var score: Double?

        package init(
            start: Double, end: Double, text: String, speaker: String? = nil, channel: Int? = nil, words: [Word] = [],
            score: Double? = nil
        ) {
            self.start = start
            self.end = end
            self.text = text
            self.speaker = speaker
            self.channel = channel
            self.words = words
            self.score = score
        }
    }

    /// A word with its punctuation.
    package struct Word: Sendable, Hashable {
        package var text: String
        package var start: Double
        package var end: Double
        /// The recogniser's confidence, in 0...1.
        package var score: Double?
        /// Whether the file has no times for it.
        package var isEstimated: Bool

        package init(text: String, start: Double, end: Double, score: Double? = nil, isEstimated: Bool = false) {
            self.isEstimated = isEstimated
            self.text = text
            self.start = start
            self.end = end
            self.score = score
        }
    }

    /// Stands for a speaker whom the file does not name. Further such speakers of one cue get a number after it.
    package static let unnamedSpeaker = "unknown"

    /// The recording's name, if the file states it.
    package var recording: String?
    package var language: String?
    package var segments: [Segment]
    /// The stretches that the file marks as not transcribed. They are no pauses.
    package var exclusions: [Range<Double>]

    package init(
        recording: String? = nil, language: String? = nil, segments: [Segment], exclusions: [Range<Double>] = []
    ) {
        self.recording = recording
        self.language = language
        self.segments = segments
        self.exclusions = exclusions
    }
}
