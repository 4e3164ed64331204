import LabelServices
import LabelWorker
import QuorumCore

struct DeliveryJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Delivery"

    let id: WebhookDeliveryID
    /// The value of the `webhook-id` header.
    let message: String
    let event: WebhookEvent
    let payload: String
    let state: WebhookDelivery.State
    let attempts: Int
    /// The HTTP status of the receiver's last response.
    @Nullable var status: Int?
    @Nullable var failure: String?
    let createdAt: DateTime
    /// The time of the next attempt, or of the last one if there are no more.
    let dueAt: DateTime

    init(_ delivery: WebhookDelivery) {
        id = delivery.id
        message = delivery.messageID
        event = delivery.event
        payload = delivery.payload
        state = delivery.state
        attempts = delivery.attempts
        status = delivery.status
        failure = delivery.failure
        createdAt = delivery.createdAt.dateTime
        dueAt = delivery.dueAt.dateTime
    }
}

struct DeliveryPageJSON: Codable, Sendable {
    let deliveries: [DeliveryJSON]
    /// The `before` cursor of the next page, or null on the last page.
    @Nullable var next: WebhookDeliveryID?
}
