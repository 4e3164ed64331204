import QuorumCore
package import ServiceRecords
package import TextAlignment

/// One chunk or text for a model to answer.
package struct ModelItem: Sendable, Hashable {
    package enum Content: Sendable, Hashable {
        case text(TextSpan)
        /// - Parameter recording: Equal for chunks of the same recording.
        case audio(AudioSpan, recording: Int64)

        var metadata: String? {
            switch self {
            case .text(let span): span.metadata
            case .audio(let span, _): span.metadata
            }
        }
    }

    /// Unique within a run, such as a task's ID.
    package let id: Int64
    package let content: Content
    /// A BCP 47 tag, if the language is known.
    package let language: String?
    /// The language that an earlier run detected in its recording.
    let detectedLanguage: String?
    /// When somebody speaks in the chunk, from its start. `SpeechQueue` sets it.
    package internal(set) var activity: SpeechActivity?
    /// Whether the chunker found no speech, so that any words are suspect. `SpeechQueue` sets it.
    var lacksSpeech = false
    /// Where the model's words do not fit the speech, in seconds of the chunk. `SpeechQueue` sets them with the outcome.
    package internal(set) var places: [PlaceToCheck] = []
    /// The chunks of its recording that are best for detecting the language. `SpeechQueue` sets them.
    var languageSample: [AudioSpan] = []

    package init(id: Int64, content: Content, language: String? = nil, detectedLanguage: String? = nil) {
        self.detectedLanguage = detectedLanguage
        self.id = id
        self.content = content
        self.language = language
    }

    package var audio: AudioSpan? {
        if case .audio(let span, _) = content { span } else { nil }
    }

    package var recording: Int64? {
        if case .audio(_, let recording) = content { recording } else { nil }
    }

    /// Whether this chunk starts where `other` ends, with no jump of the timestamps between them.
    func follows(_ other: ModelItem) -> Bool {
        guard case .audio(let span, let recording) = content, case .audio(let previous, recording) = other.content
        else { return false }
        return span.startSample == previous.endSample && !span.startsAfterJump(from: previous)
    }
}

extension Sequence<ModelItem> {
    var audioSeconds: Double { reduce(0) { $0 + ($1.audio?.duration ?? 0) } }

    /// When somebody speaks in these adjacent chunks, if that is known of all.
    var activity: SpeechActivity? {
        allSatisfy { $0.activity != nil } ? SpeechActivity(joining: compactMap(\.activity)) : nil
    }
}
