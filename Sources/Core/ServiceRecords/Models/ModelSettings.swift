package import QuorumCore

/// The protocol that a model's server speaks.
package enum ModelAPI: String, Sendable, Codable, CaseIterable {
    /// OpenAI's `/v1/audio/transcriptions`.
    case transcriptions
    /// OpenAI's `/v1/chat/completions`, with structured output.
    case chat
    /// Label Studio's ML backend protocol.
    case labelStudio = "label-studio"

    package func supports(_ kind: TaskKind) -> Bool {
        switch self {
        case .transcriptions: kind == .transcription
        case .chat: kind != .transcription
        case .labelStudio: true
        }
    }
}

/// Which model to call, and within which limits.
package struct ModelSettings: Sendable, Hashable {
    package var api: ModelAPI
    package var url: String
    /// The name by which the server knows the model.
    package var name: String
    /// Tells apart models that are served under one name.
    package var version: String?
    /// Whisper's prompt, or instructions for a chat model in addition to the guidelines.
    package var prompt: String?
    /// Whether a chat model writes a reason before its answer.
    package var asksForReasons = false
    /// The labeling configuration for a Label Studio backend, or nil to derive it from the question.
    package var labelConfig: String?
    package var limits = ModelLimits()
    package var prices = ModelPrices()

    package init(api: ModelAPI, url: String, name: String) {
        self.api = api
        self.url = url
        self.name = name
    }

    /// Whether requests may cost money. A key suggests so even without a price, because prices are optional. Label
    /// Studio backends are people's own, and their key is only a password.
    package func isPaid(hasKey: Bool) -> Bool { !prices.isFree || hasKey && api != .labelStudio }

    /// The name under which predictions are stored, such as `whisper@2`.
    ///
    /// - Parameter reportedVersion: The version according to the server. `version` takes precedence.
    package func predictionName(reportedVersion: String? = nil) -> String {
        (version ?? reportedVersion).map { "\(name)@\($0)" } ?? name
    }
}

package struct ModelLimits: Sendable, Hashable {
    package static let requestsPerMinuteRange = 1...60_000
    package static let concurrencyRange = 1...32
    package static let timeoutRange = 1...3600
    package static let batchSizeRange = 1...100
    /// Ten minutes of 16 kHz audio take 19 MB, and OpenAI accepts 25 MB.
    package static let windowRange = 0...600
    package static let maxTokensRange = 1...1_000_000

    /// nil for no limit.
    package var requestsPerMinute: Int?
    /// The number of requests that may be in flight at once.
    package var concurrency = 1
    /// How long to wait for a response, in seconds.
    package var timeout = 300
    /// The number of tasks in one request to a Label Studio backend.
    package var batchSize = 16
    /// The seconds of adjacent chunks in one transcription request. A longer chunk is sent alone.
    package var window = 30
    /// The tokens that a chat model may write for one task, including its thinking. nil to start small and raise the
    /// limit as needed.
    package var maxTokens: Int?
    /// The most that all requests together may cost, or nil for no limit.
    package var spending: Double?

    package init() {}
}
