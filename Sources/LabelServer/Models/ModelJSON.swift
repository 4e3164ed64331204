import LabelServices
import LabelStore
import QuorumCore

/// A project's model, without its key.
struct ModelJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Model"

    struct Limits: Codable, Sendable {
        @Nullable var requestsPerMinute: Int?
        let concurrency: Int
        let timeout: Int
        let batchSize: Int
        let window: Int
        @Nullable var spending: Double?
    }

    struct Prices: Codable, Sendable {
        let currency: String
        let request: Double
        let audioMinute: Double
        let millionInputTokens: Double
        let millionOutputTokens: Double
    }

    let api: ModelAPI
    let url: String
    let name: String
    @Nullable var version: String?
    /// Whether an encrypted key is stored.
    let hasKey: Bool
    @Nullable var keyVariable: String?
    @Nullable var prompt: String?
    @Nullable var labelConfig: String?
    @Nullable var quorumUrl: String?
    let automatic: Bool
    let limits: Limits
    let prices: Prices

    init(_ model: ConnectedModel, for role: ProjectRole) {
        let settings = model.settings
        api = settings.api
        // The query may hold a credential.
        url = role.may(.curate) ? settings.url : settings.url.withoutUserInfo
        name = settings.name
        hasKey = model.sealedKey != nil
        automatic = model.isAutomatic
        limits = Limits(
            requestsPerMinute: settings.limits.requestsPerMinute, concurrency: settings.limits.concurrency,
            timeout: settings.limits.timeout, batchSize: settings.limits.batchSize, window: settings.limits.window,
            spending: settings.limits.spending)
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

    /// null if the project has no model.
    @Nullable var model: ModelJSON?
    /// The totals of all runs, including those of earlier models.
    let usage: ModelUsageJSON
    let predictions: Int

    init(_ model: ModelJSON?, spending: ModelSpending) {
        usage = ModelUsageJSON(spending.usage, cost: spending.cost)
        predictions = spending.predictions
        self.model = model
    }
}

struct ModelUsageJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "ModelUsage"

    /// The requests that the model answered, or may have answered.
    let requests: Int
    let audioSeconds: Double
    let inputTokens: Int
    let outputTokens: Int
    /// By the prices at the time of each request.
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
