import QuorumCore

/// Something that a person should know about a run, although the run goes on.
package struct PredictionWarning: Sendable, Encodable {
    enum Code: String, Sendable, Encodable {
        /// The chunker found no speech.
        case noSpeech = "no_speech"
        case noWords = "no_words"
        case estimatedTimes = "estimated_times"
        /// The chunker has a remark on the file.
        case chunking
        /// The model does not know the stated language, or hears another.
        case language
        /// A part of the input was left out.
        case skipped
        case retry
        case incomplete
    }

    /// The recording or other input that the warning is about, or nil if it is about the whole run.
    let recording: String?
    let code: Code
    let message: Message

    init(_ code: Code, _ message: Message, about recording: String? = nil) {
        self.recording = recording
        self.code = code
        self.message = message
    }

    var text: String { (recording.map { "\($0): " } ?? "") + message.text }
}
