import LabelServices
import LabelStore
import LabelWorker
import OutboundHTTP
import QuorumCore

/// Manages a project's webhooks.
struct WebhookService: Sendable {
    private static let maxWebhooksPerProject = 20

    let store: LabelStore
    /// Whether plain HTTP and private addresses are allowed.
    let allowsPrivate: Bool

    func webhooks(of project: ProjectID) async throws -> [Webhook] { try await store.webhooks.all(in: project) }

    func webhook(_ id: WebhookID, of project: ProjectID) async throws -> Webhook {
        try await store.webhooks.webhook(id, of: project)
    }

    /// - Returns: The webhook and its signing secret, which is shown only once.
    func create(
        in project: ProjectID, url: String, events: [String], by manager: User
    ) async throws -> (Webhook, secret: String) {
        let events = try Self.events(events)
        let url = try await validatedURL(url)
        guard try await store.webhooks.all(in: project).count < Self.maxWebhooksPerProject else {
            throw DomainError.conflict(
                "The project has \(Self.maxWebhooksPerProject) webhooks; remove one that is not used.")
        }
        let secret = WebhookSignature.makeSecret()
        let webhook = try await store.webhooks.createWebhook(
            in: project, url: url, events: events, secret: secret, by: manager.id, at: .now)
        return (webhook, secret)
    }

    /// Replaces a webhook's settings, unless they have changed since `current` was read.
    ///
    /// - Throws: `DomainError` that names the invalid field.
    func update(
        _ current: Webhook, url: String, events: [String], isPaused: Bool, by manager: User
    ) async throws -> Webhook {
        let events = try Self.events(events)
        let url = url == current.url ? url : try await validatedURL(url)
        return try await store.webhooks.changeWebhook(
            from: current, url: url, events: events, isActive: !isPaused, by: manager.id, at: .now)
    }

    /// Queues a test event.
    func test(_ id: WebhookID, of project: ProjectID, by manager: User) async throws -> WebhookDelivery {
        try await store.webhooks.testWebhook(id, of: project, by: manager.id, at: .now)
    }

    func remove(_ id: WebhookID, of project: ProjectID, by manager: User) async throws {
        try await store.webhooks.removeWebhook(id, of: project, by: manager.id, at: .now)
    }

    func deliveries(
        to id: WebhookID, of project: ProjectID, before: WebhookDeliveryID?, limit: Int
    ) async throws -> [WebhookDelivery] {
        try await store.webhooks.deliveries(to: id, of: project, before: before, limit: limit)
    }

    func redeliver(
        _ delivery: WebhookDeliveryID, to id: WebhookID, of project: ProjectID, by manager: User
    ) async throws -> WebhookDelivery {
        try await store.webhooks.redeliver(delivery, to: id, of: project, by: manager.id, at: .now)
    }

    private static func events(_ names: [String]) throws -> Set<WebhookEvent> {
        let events = try names.enumerated().map { offset, name in
            try FieldRules.choice(name, field: "events.\(offset)", from: WebhookEvent.subscribable)
        }
        guard !events.isEmpty else {
            throw DomainError.invalid("events", "A webhook needs at least one event.")
        }
        return Set(events)
    }

    /// Checks that the URL is well-formed and resolves to an allowed address.
    private func validatedURL(_ url: String) async throws -> String {
        try await OutboundURL.validated(url, for: .webhook, allowsPrivate: allowsPrivate).url
    }
}
