package import QuorumCore

package typealias WebhookID = Identifier<Webhook>
package typealias WebhookDeliveryID = Identifier<WebhookDelivery>

/// A project event that is sent to webhooks.
package enum WebhookEvent: String, Sendable, Codable, CaseIterable {
    case taskSettled = "task.settled"
    case taskContested = "task.contested"
    case versionFrozen = "version.frozen"
    case jobDone = "job.done"
    case jobFailed = "job.failed"
    case annotatorPaused = "annotator.paused"
    /// People have given enough new labels to train a model again.
    case trainingReady = "training.ready"
    /// A test message, sent on request to check an endpoint.
    case test = "webhook.test"

    /// The events that a webhook can subscribe to.
    package static let subscribable = allCases.filter { $0 != .test }

    /// Whether several events of this type are sent in one message.
    package var isBatched: Bool { self == .taskSettled || self == .taskContested }
}

/// A URL that is subscribed to a project's events.
package struct Webhook: Sendable, Hashable {
    package let id: WebhookID
    package let project: ProjectID
    package let url: String
    package let events: Set<WebhookEvent>
    package let createdAt: Timestamp
    /// When a user paused deliveries, or nil if they are not paused.
    package let pausedAt: Timestamp?
    /// When and why the webhook was disabled after failed deliveries, if it was.
    package let disabled: Disabling?

    /// Whether the webhook receives events.
    package var isActive: Bool { pausedAt == nil && disabled == nil }

    package struct Disabling: Sendable, Hashable {
        package let at: Timestamp
        package var reason: String { message.text }
        package let message: Message

        package init(at: Timestamp, reason: String) {
            self.at = at
            message = Message(stored: reason)
        }
    }

    package init(
        id: WebhookID, project: ProjectID, url: String, events: Set<WebhookEvent>, createdAt: Timestamp,
        pausedAt: Timestamp?, disabled: Disabling?
    ) {
        self.id = id
        self.project = project
        self.url = url
        self.events = events
        self.createdAt = createdAt
        self.pausedAt = pausedAt
        self.disabled = disabled
    }
}

/// A message to a webhook and its delivery status.
package struct WebhookDelivery: Sendable, Hashable {
    package enum State: String, Sendable, Codable, CaseIterable {
        /// Waiting for the first attempt or a retry.
        case pending
        case delivered
        /// All attempts failed.
        case failed
    }

    package let id: WebhookDeliveryID
    package let event: WebhookEvent
    /// The body, the same at every attempt.
    package let payload: String
    package let state: State
    package let attempts: Int
    /// The HTTP status of the last response, or nil if there was none.
    package let status: Int?
    /// A human-readable reason why the last attempt failed.
    package var failure: String? { failureMessage?.text }
    package let failureMessage: Message?
    package let createdAt: Timestamp
    /// The time of the next attempt, or of the last one if there are no more.
    package let dueAt: Timestamp

    package init(
        id: WebhookDeliveryID, event: WebhookEvent, payload: String, state: State, attempts: Int, status: Int?,
        failure: String?, createdAt: Timestamp, dueAt: Timestamp
    ) {
        self.id = id
        self.event = event
        self.payload = payload
        self.state = state
        self.attempts = attempts
        self.status = status
        failureMessage = failure.map(Message.init(stored:))
        self.createdAt = createdAt
        self.dueAt = dueAt
    }
}
