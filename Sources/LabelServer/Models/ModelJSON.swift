import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// A project's model, without its key.
struct ModelJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Model"

    struct Limits: Codable, Sendable {
        /// The maximum rate of requests, or null for no limit.
        @Nullable var requestsPerMinute: Int?
        /// The number of requests that may be in flight at once.
        let concurrency: Int
        /// How long to wait for a response, in seconds.
        let timeout: Int
        /// The number of tasks in one request to a Label Studio backend.
        let batchSize: Int
        /// The seconds of adjacent chunks in one transcription request. 0 sends each chunk alone.
        let window: Int
        /// The tokens that a chat model may write for one task, including its thinking. With null, the limit starts
        /// small and is raised when an answer is cut off.
        @Nullable var maxTokens: Int?
        /// The most that all of the project's runs may cost together, or null for no limit.
        @Nullable var spending: Double?
    }

    struct Prices: Codable, Sendable {
        /// A code of three letters, such as EUR.
        let currency: String
        /// The price of a request.
        let request: Double
        /// The price of a minute of audio.
        let audioMinute: Double
        /// The price of a million input tokens.
        let millionInputTokens: Double
        /// The price of a million output tokens.
        let millionOutputTokens: Double
    }

    /// The protocol that the model's server speaks.
    let api: ModelAPI
    /// The address of that server. Empty for a model that Quorum runs itself.
    let url: String
    /// The name by which the server knows the model.
    let name: String
    /// Tells apart models that are served under one name. Predictions are stored as `name@version`.
    @Nullable var version: String?
    /// Whether an encrypted key is stored.
    let hasKey: Bool
    /// The environment variable of the workers that holds the key, instead of a stored one.
    @Nullable var keyVariable: String?
    /// Whisper's prompt, or instructions for a chat model in addition to the guidelines.
    @Nullable var prompt: String?
    /// Whether a chat model writes a reason before its answer.
    let reasons: Bool
    /// The labeling configuration for a Label Studio backend, or null to derive it from the question.
    @Nullable var labelConfig: String?
    /// The address at which a Label Studio backend downloads audio from Quorum.
    @Nullable var quorumUrl: String?
    /// Whether new tasks are sent to the model as they arrive.
    let automatic: Bool
    /// Whether a transcribing model also gets the chunks in which no speech was found.
    let allChunks: Bool
    /// How much the model may be asked.
    let limits: Limits
    /// What the model costs.
    let prices: Prices

    init(_ model: ConnectedModel, for role: ProjectRole) {
        let settings = model.settings
        api = settings.api
        // The query may hold a credential.
        url = role.may(.curate) ? settings.url : settings.url.withoutUserInfo
        name = settings.name
        hasKey = model.sealedKey != nil
        reasons = settings.asksForReasons
        automatic = model.isAutomatic
        allChunks = model.sendsAllChunks
        limits = Limits(
            requestsPerMinute: settings.limits.requestsPerMinute, concurrency: settings.limits.concurrency,
            timeout: settings.limits.timeout, batchSize: settings.limits.batchSize, window: settings.limits.window,
            maxTokens: settings.limits.maxTokens, spending: settings.limits.spending)
        prices = Prices(
            currency: settings.prices.currency, request: settings.prices.request,
            audioMinute: settings.prices.audioMinute, millionInputTokens: settings.prices.millionInputTokens,
            millionOutputTokens: settings.prices.millionOutputTokens)
        version = settings.version
        keyVariable = model.keyVariable
        prompt = settings.prompt
        labelConfig = settings.labelConfig
        quorumUrl = model.quorumURL
    }
}

struct ModelStatusJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "ModelStatus"

    /// The connected model, or null if the project has none.
    @Nullable var model: ModelJSON?
    /// The totals of all runs, including those of earlier models.
    let usage: ModelUsageJSON
    /// The number of predictions that the runs have written.
    let predictions: Int
    /// The first 100 recordings in which the model heard another language than the stated one.
    let languageMismatches: [LanguageMismatchJSON]
    /// What the model heard in the recordings without a stated language, most common first.
    let detectedLanguages: [DetectedLanguageJSON]

    init(_ model: ModelJSON?, spending: ModelSpending, mismatches: [LanguageMismatch], detected: [String: Int]) {
        detectedLanguages = detected.sorted { ($1.value, $0.key) < ($0.value, $1.key) }.map {
            DetectedLanguageJSON(language: $0.key, recordings: $0.value)
        }
        languageMismatches = mismatches.map(LanguageMismatchJSON.init)
        usage = ModelUsageJSON(spending.usage, cost: spending.cost)
        predictions = spending.predictions
        self.model = model
    }
}

struct DetectedLanguageJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "DetectedLanguage"

    /// The code of the language.
    let language: String
    /// The number of recordings in it.
    let recordings: Int
}

struct LanguageMismatchJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "LanguageMismatch"

    /// The recording.
    let source: SourceID
    /// The name of its file.
    let filename: String
    /// Its stated language, in which the model writes its suggestions.
    let stated: String
    /// The code of the language that the model heard.
    let detected: String

    init(_ mismatch: LanguageMismatch) {
        source = mismatch.source
        filename = mismatch.filename
        stated = mismatch.stated
        detected = mismatch.detected
    }
}

struct ModelUsageJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "ModelUsage"

    /// The requests that the model answered, or may have answered.
    let requests: Int
    /// The length of the audio that was sent.
    let audioSeconds: Double
    /// The number of tokens that were sent.
    let inputTokens: Int
    /// The number of tokens that the model wrote.
    let outputTokens: Int
    /// What the requests cost, by the prices at the time of each.
    let cost: Double

    init(_ usage: ModelUsage, cost: Double) {
        requests = usage.requests
        inputTokens = usage.inputTokens
        outputTokens = usage.outputTokens
        // Refunded estimates leave rounding errors.
        audioSeconds = max(0, (usage.audioSeconds * 1e3).rounded() / 1e3)
        self.cost = max(0, (cost * 1e9).rounded() / 1e9)
    }
}
