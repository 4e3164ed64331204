import LabelServices
import LabelStore
import Logging
import QuorumCore
import ServiceLifecycle
import ServiceRecords
import Tracing

/// Delivers pending webhook messages. Any number of processes can run it: each message is leased in the database, and
/// another process takes it over if its holder dies.
struct WebhookSender: Service {
    private static let pollInterval: Duration = .seconds(1)
    /// Longer than a delivery can take.
    private static let lease: Duration = .seconds(60)
    private static let maxConcurrentDeliveries = 16

    let store: LabelStore
    let client: WebhookClient
    let logger: Logger

    func run() async throws {
        await cancelWhenGracefulShutdown {
            await withTaskGroup { group in
                var started = 0
                while !Task.isCancelled {
                    do {
                        try await self.store.models.announceNewLabels(at: .now)
                        _ = try await self.store.webhooks.drainWebhookOutbox(at: .now)
                        while !Task.isCancelled, let message = try await self.claim() {
                            group.addTask { await self.send(message) }
                            started += 1
                            // Once the group is full, each new delivery waits for any one to finish. A slow receiver
                            // occupies only one slot.
                            if started >= Self.maxConcurrentDeliveries { await group.next() }
                        }
                    } catch {
                        self.logger.warning("Failed to fetch pending webhook messages", metadata: ["error": "\(error)"])
                    }
                    try? await Task.sleep(for: Self.pollInterval)
                }
            }
        }
    }

    private func claim() async throws -> WebhookMessage? {
        try await store.webhooks.claimWebhookMessage(for: Self.lease, at: .now)
    }

    private func send(_ message: WebhookMessage) async {
        await withSpan("webhook", context: .topLevel, ofKind: .producer) { span in
            span.attributes["quorum.webhook.attempt"] = message.delivery.attempts
            let outcome = await client.send(message, at: .now)
            if outcome.failure != nil { span.setStatus(SpanStatus(code: .error)) }
            do {
                try await store.webhooks.record(outcome, of: message, at: .now)
            } catch {
                // The message is sent again when its lease expires. Receivers deduplicate by its ID.
                logger.warning("Failed to record a webhook delivery", metadata: ["error": "\(error)"])
            }
        }
    }
}
