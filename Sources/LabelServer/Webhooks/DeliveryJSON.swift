import LabelServices
import LabelWorker
import QuorumCore
import ServiceRecords

struct DeliveryJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Delivery"

    let id: WebhookDeliveryID
    /// The value of the `webhook-id` header.
    let message: String
    /// The kind of event.
    let event: WebhookEvent
    /// The JSON that is sent.
    let payload: String
    /// Whether it has been delivered.
    let state: WebhookDelivery.State
    /// The number of times that it was sent.
    let attempts: Int
    /// The HTTP status of the receiver's last response.
    @Nullable var status: Int?
    /// Why the last attempt failed.
    @Nullable var failure: Message?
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
        failure = delivery.failureMessage
        createdAt = delivery.createdAt.dateTime
        dueAt = delivery.dueAt.dateTime
    }
}

struct DeliveryPageJSON: Codable, Sendable {
    /// The deliveries, newest first.
    let deliveries: [DeliveryJSON]
    /// The `before` cursor of the next page, or null on the last page.
    @Nullable var next: WebhookDeliveryID?
}
