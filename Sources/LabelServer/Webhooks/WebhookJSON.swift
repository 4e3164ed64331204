import LabelServices
import QuorumCore
import ServiceRecords

struct WebhookJSON: Codable, Sendable, ConstrainedSchema, NamedSchema {
    static let schemaName = "Webhook"
    static let constraints: [String: JSONSchema] = ["events": .webhookEvents]

    let id: WebhookID
    /// Where events are sent.
    let url: String
    /// The kinds of event that are sent.
    let events: [WebhookEvent]
    let createdAt: DateTime
    /// Whether delivery is off, either because a user paused it or because the server disabled it.
    let paused: Bool
    /// When the server disabled it, or null.
    @Nullable var disabledAt: DateTime?
    /// Why the server disabled it.
    @Nullable var disabledBecause: Message?
    /// The value to send in `If-Match` when updating the webhook.
    let etag: String
    /// The signing secret. Only present when the webhook is created.
    let secret: String?

    init(_ webhook: Webhook, secret: String? = nil) {
        id = webhook.id
        url = webhook.url
        events = WebhookEvent.allCases.filter(webhook.events.contains)
        createdAt = webhook.createdAt.dateTime
        paused = !webhook.isActive
        disabledAt = webhook.disabled?.at.dateTime
        disabledBecause = webhook.disabled?.message
        etag = webhook.etag.text
        self.secret = secret
    }
}

extension JSONSchema {
    static let webhookEvents = array(.enumeration(WebhookEvent.subscribable.map(\.rawValue)))
}
