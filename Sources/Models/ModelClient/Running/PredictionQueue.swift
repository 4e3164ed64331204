import QuorumCore
package import ServiceRecords

/// Where a `PredictionLoop` takes its items from, and where it records what became of them.
///
/// `nextItems` is never called concurrently. The other methods are, for different items.
package protocol PredictionQueue: Sendable {
    /// The next items, with the chunks of a recording in time order. Empty at the end.
    func nextItems() async throws -> [ModelItem]

    /// Records that items are about to be sent, and charges the estimate, so that a crash loses neither fact.
    ///
    /// - Returns: The IDs of items that no longer need a prediction. Unless it is empty, nothing was recorded.
    /// - Throws: `CancellationError` to end the run once the requests in flight have finished.
    func willSend(_ items: [ModelItem], charging estimate: ModelUsage) async throws -> Set<Int64>

    /// Records the end of a request.
    ///
    /// - Parameters:
    ///   - outcomes: One for each item, or nil if the items are still to be sent.
    ///   - correction: What the request used, minus the estimate.
    func didSend(_ items: [ModelItem], outcomes: [ModelOutcome]?, correction: ModelUsage) async throws

    /// Records the language that the model heard in an item's recording. This may be repeated.
    func didDetect(_ language: String, in item: ModelItem) async throws

    /// Reports the problem that holds up the run. It lasts until outcomes are recorded after the delay.
    func isRetrying(after problem: ModelProblem, in delay: Duration) async throws
}
