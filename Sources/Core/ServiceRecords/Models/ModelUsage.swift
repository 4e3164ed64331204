/// The quantities that model providers bill for.
package struct ModelUsage: Sendable, Hashable, AdditiveArithmetic {
    package var requests: Int
    package var audioSeconds: Double
    package var inputTokens: Int
    package var outputTokens: Int

    package static let zero = ModelUsage()

    package init(requests: Int = 0, audioSeconds: Double = 0, inputTokens: Int = 0, outputTokens: Int = 0) {
        self.requests = requests
        self.audioSeconds = audioSeconds
        self.inputTokens = inputTokens
        self.outputTokens = outputTokens
    }

    package static func + (lhs: Self, rhs: Self) -> Self {
        Self(
            requests: lhs.requests + rhs.requests, audioSeconds: lhs.audioSeconds + rhs.audioSeconds,
            inputTokens: lhs.inputTokens + rhs.inputTokens, outputTokens: lhs.outputTokens + rhs.outputTokens)
    }

    package static func - (lhs: Self, rhs: Self) -> Self {
        Self(
            requests: lhs.requests - rhs.requests, audioSeconds: lhs.audioSeconds - rhs.audioSeconds,
            inputTokens: lhs.inputTokens - rhs.inputTokens, outputTokens: lhs.outputTokens - rhs.outputTokens)
    }
}

/// What a provider charges, as the user entered it.
package struct ModelPrices: Sendable, Hashable {
    package static let range = 0.0...1e9

    /// An ISO 4217 code, for display only.
    package var currency = "USD"
    package var request = 0.0
    package var audioMinute = 0.0
    package var millionInputTokens = 0.0
    package var millionOutputTokens = 0.0

    package init() {}

    package var isFree: Bool { [request, audioMinute, millionInputTokens, millionOutputTokens].allSatisfy { $0 == 0 } }

    package func cost(of usage: ModelUsage) -> Double {
        let tokens = Double(usage.inputTokens) * millionInputTokens + Double(usage.outputTokens) * millionOutputTokens
        return Double(usage.requests) * request + usage.audioSeconds / 60 * audioMinute + tokens / 1e6
    }
}
