import QuorumCore
import ServiceRecords

/// What requests used, and what that cost at the prices of their run.
struct Spending: Sendable, Codable {
    var requests = 0
    var audioSeconds = 0.0
    var inputTokens = 0
    var outputTokens = 0
    var cost = 0.0

    static func += (total: inout Spending, more: Spending) {
        // Rounding lets an estimate and its refund cancel out exactly.
        func sum(_ a: Double, _ b: Double) -> Double { ((a + b) * 1e9).rounded() / 1e9 }
        total.requests += more.requests
        total.audioSeconds = sum(total.audioSeconds, more.audioSeconds)
        total.inputTokens += more.inputTokens
        total.outputTokens += more.outputTokens
        total.cost = sum(total.cost, more.cost)
    }
}

extension Spending {
    init(_ usage: ModelUsage, at prices: ModelPrices) {
        self.init(
            requests: usage.requests, audioSeconds: usage.audioSeconds, inputTokens: usage.inputTokens,
            outputTokens: usage.outputTokens, cost: prices.cost(of: usage))
    }
}
