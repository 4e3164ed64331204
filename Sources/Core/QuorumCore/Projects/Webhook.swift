public typealias WebhookID = Identifier<Webhook>
public typealias WebhookDeliveryID = Identifier<WebhookDelivery>

/// A project event that is sent to webhooks.
public enum WebhookEvent: String, Sendable, Codable, CaseIterable {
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
    public static let subscribable = allCases.filter { $0 != .test }

    /// Whether several events of this type are sent in one message.
    public var isBatched: Bool { self == .taskSettled || self == .taskContested }
}

/// A URL that is subscribed to a project's events.
public struct Webhook: Sendable, Hashable {
    public let id: WebhookID
    public let project: ProjectID
    public let url: String
    public let events: Set<WebhookEvent>
    public let createdAt: Timestamp
    /// When a user paused deliveries, or nil if they are not paused.
    public let pausedAt: Timestamp?
    /// When and why the webhook was disabled after failed deliveries, if it was.
    public let disabled: Disabling?

    /// Whether the webhook receives events.
    public var isActive: Bool { pausedAt == nil && disabled == nil }

    public struct Disabling: Sendable, Hashable {
        public let at: Timestamp
        public var reason: String { message.text }
        package let message: Message

        public init(at: Timestamp, reason: String) {
            self.at = at
            message = Message(stored: reason)
        }
    }

    public init(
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
public struct WebhookDelivery: Sendable, Hashable {
    public enum State: String, Sendable, Codable, CaseIterable {
        /// Waiting for the first attempt or a retry.
        case pending
        case delivered
        /// All attempts failed.
        case failed
    }

    public let id: WebhookDeliveryID
    public let event: WebhookEvent
    /// The body, the same at every attempt.
    public let payload: String
    public let state: State
    public let attempts: Int
    /// The HTTP status of the last response, or nil if there was none.
    public let status: Int?
    /// A human-readable reason why the last attempt failed.
    public var failure: String? { failureMessage?.text }
    package let failureMessage: Message?
    public let createdAt: Timestamp
    /// The time of the next attempt, or of the last one if there are no more.
    public let dueAt: Timestamp

    public init(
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
