import ArgumentParser
import QuorumCore
import ServiceRecords

/// Options that limit how fast a model is called and what it may cost.
struct ModelLimitOptions: ParsableArguments {
    @Option(help: ArgumentHelp("The rate limit (default: none).", valueName: "n"))
    var requestsPerMinute: Int?

    @Option(help: ArgumentHelp("The number of requests in flight at once.", valueName: "n"))
    var concurrency = ModelLimits().concurrency

    @Option(help: ArgumentHelp("How long to wait for a response.", valueName: "seconds"))
    var timeout = ModelLimits().timeout

    @Option(help: ArgumentHelp("How long to retry while the server is unreachable or busy.", valueName: "seconds"))
    var patience = 60

    @Option(help: ArgumentHelp("The audio in one transcription request; 0 for single chunks.", valueName: "seconds"))
    var window = ModelLimits().window

    @Option(help: ArgumentHelp("The items in one request to a Label Studio backend.", valueName: "n"))
    var batchSize = ModelLimits().batchSize

    @Option(help: ArgumentHelp("The tokens that a chat model may write per item (default: as needed).", valueName: "n"))
    var maxTokens: Int?

    @Option(help: ArgumentHelp("The price of a request.", valueName: "amount"))
    var pricePerRequest: Double?

    @Option(help: ArgumentHelp("The price of a minute of audio.", valueName: "amount"))
    var pricePerMinute: Double?

    @Option(help: ArgumentHelp("The price of a million input tokens.", valueName: "amount"))
    var priceInput: Double?

    @Option(help: ArgumentHelp("The price of a million output tokens.", valueName: "amount"))
    var priceOutput: Double?

    @Option(help: ArgumentHelp("The most that the output may cost, including earlier runs.", valueName: "amount"))
    var spendingLimit: Double?

    func validate() throws {
        try check(requestsPerMinute, "--requests-per-minute", in: ModelLimits.requestsPerMinuteRange)
        try check(concurrency, "--concurrency", in: ModelLimits.concurrencyRange)
        try check(timeout, "--timeout", in: ModelLimits.timeoutRange)
        try check(patience, "--patience", in: 0...86_400)
        try check(window, "--window", in: ModelLimits.windowRange)
        try check(batchSize, "--batch-size", in: ModelLimits.batchSizeRange)
        try check(maxTokens, "--max-tokens", in: ModelLimits.maxTokensRange)
        try check(pricePerRequest, "--price-per-request", in: ModelPrices.range)
        try check(pricePerMinute, "--price-per-minute", in: ModelPrices.range)
        try check(priceInput, "--price-input", in: ModelPrices.range)
        try check(priceOutput, "--price-output", in: ModelPrices.range)
        try check(spendingLimit, "--spending-limit", in: ModelPrices.range)
        if spendingLimit != nil, prices.isFree {
            throw ValidationError("--spending-limit requires a price, such as --price-per-minute.")
        }
    }

    var limits: ModelLimits {
        var limits = ModelLimits()
        limits.requestsPerMinute = requestsPerMinute
        limits.concurrency = concurrency
        limits.timeout = timeout
        limits.window = window
        limits.batchSize = batchSize
        limits.maxTokens = maxTokens
        limits.spending = spendingLimit
        return limits
    }

    var prices: ModelPrices {
        var prices = ModelPrices()
        prices.request = pricePerRequest ?? 0
        prices.audioMinute = pricePerMinute ?? 0
        prices.millionInputTokens = priceInput ?? 0
        prices.millionOutputTokens = priceOutput ?? 0
        return prices
    }

    private func check<Value>(_ value: Value?, _ option: String, in range: ClosedRange<Value>) throws {
        guard let value, !range.contains(value) else { return }
        throw ValidationError("\(option) \(value) is out of range; give \(range.lowerBound) to \(range.upperBound).")
    }
}
