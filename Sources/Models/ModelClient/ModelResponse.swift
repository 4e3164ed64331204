package import QuorumCore
package import ServiceRecords

/// A model's answer to one item.
package struct ModelAnswer: Sendable, Hashable {
    /// In the stored form of an answer (see `CanonicalAnswer`), valid for the question.
    package var label: String
    /// The model's confidence in the answer, from 0 to 1.
    package var score: Double?
    /// The confidence in each word of a transcript, if the model gave any.
    package var words: [WordConfidence] = []
    /// When each word of a transcript is spoken, if the model said so.
    package var times: [WordTime] = []
    /// The words or segments whose start and end the model gave, from the start of their chunk.
    package var timing: [TimedText] = []
    /// Why a chat model gave this answer, if it said so.
    package var reason: PredictionReason?
    /// Where the built-in Whisper has cut a loop from its own transcript, in seconds of the chunk.
    var cutLoops: [PlaceToCheck] = []

    package init(label: String, score: Double? = nil, words: [WordConfidence] = []) {
        self.label = label
        self.score = score
        self.words = words
    }
}

/// When one word of a transcript is spoken.
package struct WordTime: Sendable, Hashable {
    /// The word's Unicode scalars in the transcript.
    package let range: Range<Int>
    /// The middle of the word, from the start of its chunk.
    package let seconds: Double
    /// Its start and end, which may lie beyond the chunk's.
    package let extent: ClosedRange<Double>?

    package init(range: Range<Int>, seconds: Double, extent: ClosedRange<Double>? = nil) {
        self.extent = extent
        self.range = range
        self.seconds = seconds
    }
}

package enum ModelOutcome: Sendable, Hashable {
    case answer(ModelAnswer)
    /// The model has nothing to suggest, for example for silence.
    case empty
    /// Nobody speaks in the chunk, so it was not sent, or the words that the model invented for it were left out.
    case silent
    case failed(ModelProblem)

    package var problem: ModelProblem? {
        if case .failed(let problem) = self { problem } else { nil }
    }
}

package struct ModelResponse: Sendable, Hashable {
    /// One for each item of the request, in order. nil if the predictor needs another request for the same items.
    package var outcomes: [ModelOutcome]?
    /// nil if the server did not report it.
    package let usage: ModelUsage?
    /// Whisper's code for the language of the items' recording, if the model is sure of it.
    var detectedLanguage: String?
    /// The request's items with their activity and places, if the model has listened for speech itself.
    var revisedItems: [ModelItem]?

    package init(outcomes: [ModelOutcome]?, usage: ModelUsage? = nil) {
        self.outcomes = outcomes
        self.usage = usage
    }
}

enum FailedGeneration: Sendable, Hashable {
    /// The model reached its limit of tokens.
    case cutOff
    case malformed
}

/// A request that failed as a whole.
package struct ModelError: Error, Sendable, Hashable, CustomStringConvertible {
    package let problem: ModelProblem
    /// How long the server asked to wait.
    package var retryAfter: Duration?
    /// What the server reported for a response that could not be used.
    package var usage: ModelUsage?
    /// The `Server` header of an error response.
    var software: String?
    /// Set if the server responded with an error because the model's output was not the JSON asked for.
    var failedGeneration: FailedGeneration?

    package init(_ code: ModelProblem.Code, status: Int? = nil, detail: String? = nil, usage: ModelUsage? = nil) {
        problem = ModelProblem(code, status: status, detail: detail.map(Self.excerpt))
        self.usage = usage
    }

    package var description: String { problem.message }

    /// The start of a server's text, on one line.
    private static func excerpt(_ text: String) -> String {
        let scalars = text.unicodeScalars.prefix(300).map { $0.properties.generalCategory == .control ? " " : $0 }
        return String(String.UnicodeScalarView(scalars))
    }
}
