package import QuorumCore
package import ServiceRecords

/// What a model heard in a recording, before it is divided into cues. All times are seconds of the recording.
package struct CaptionTranscript: Sendable, Hashable {
    package struct Word: Sendable, Hashable {
        package let timed: TimedText
        /// From 0 to 1, if the model gave it.
        package let confidence: Double?

        package init(_ timed: TimedText, confidence: Double?) {
            self.timed = timed
            self.confidence = confidence
        }
    }

    package struct Chunk: Sendable, Hashable {
        /// The whole transcript, which may be empty, with the chunk's start and end.
        package let transcript: TimedText
        /// The words whose start and end the model gave, in the order of the transcript.
        package let words: [Word]
        /// Where nobody speaks. The times of the other words are estimated around these pauses.
        package let pauses: [Range<Double>]
        /// The model's confidence in the transcript, from 0 to 1.
        package let score: Double?

        package init(_ transcript: TimedText, words: [Word] = [], pauses: [Range<Double>] = [], score: Double? = nil) {
            self.transcript = transcript
            self.words = words
            self.pauses = pauses
            self.score = score
        }
    }

    /// In order of time.
    package let chunks: [Chunk]
    /// The stated or else the detected language, whose rules say where a sentence ends.
    package let language: String?
    package var places: [PlaceToCheck]
    /// Whether each of `chunks` is only a cue without timed words, which is all that earlier releases stored.
    package internal(set) var isFromCues = false

    package init(chunks: [Chunk], language: String?, places: [PlaceToCheck] = []) {
        self.chunks = chunks
        self.language = language
        self.places = places
    }
}
