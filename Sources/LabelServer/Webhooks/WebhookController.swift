import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import LabelWorker
import OutboundHTTP
import QuorumCore
import ServiceRecords

/// A project's webhooks and their deliveries.
struct WebhookController: Controller {
    let tag = APITag.webhooks
    let webhooks: WebhookStore
    /// Whether plain HTTP and private addresses are allowed.
    let allowsPrivate: Bool

    private static let maxWebhooksPerProject = 20
    private let limit = QueryParameter.limit(max: 200, default: 50)
    private let before = QueryParameter.before

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/webhooks", name: "list_webhooks",
            summary: "List a project's webhooks",
            access: .member(.curate, scopes: [.manage]),
            response: .json([WebhookJSON].self, under: "webhooks")
        ) { _, context in
            try await webhooks.all(in: context.project).map { WebhookJSON($0) }
        }

        Endpoint(
            .post, "projects/:project/webhooks", name: "create_webhook",
            summary: "Create a webhook",
            access: .member(.curate, scopes: [.manage]),
            body: .json(WebhookInput.self),
            response: .json(WebhookJSON.self, status: .created)
        ) { _, context, input in
            let events = try Self.events(input.events)
            let url = try await validatedURL(input.url)
            guard try await webhooks.all(in: context.project).count < Self.maxWebhooksPerProject else {
                throw DomainError.conflict(
                    "The project has \(Self.maxWebhooksPerProject) webhooks; remove one that is not used.")
            }
            let secret = WebhookSignature.makeSecret()
            let webhook = try await webhooks.createWebhook(
                in: context.project, url: url, events: events, secret: secret, by: context.user.id, at: .now)
            return WebhookJSON(webhook, secret: secret)
        }

        Endpoint(
            .get, "projects/:project/webhooks/:webhook", name: "get_webhook",
            summary: "Get a webhook",
            access: .member(.curate, scopes: [.manage]),
            response: .jsonWithETag(WebhookJSON.self)
        ) { _, context in
            let webhook = try await webhooks.webhook(context.id("webhook"), of: context.project)
            return (WebhookJSON(webhook), webhook.etag)
        }

        Endpoint(
            .patch, "projects/:project/webhooks/:webhook", name: "update_webhook",
            summary: "Change a webhook's URL or events, or pause or resume it",
            access: .member(.curate, scopes: [.manage]),
            headers: [.ifMatch],
            body: .mergePatch(of: WebhookEdit.self),
            response: .jsonWithETag(WebhookJSON.self)
        ) { request, context, patch in
            let current = try await webhooks.webhook(context.id("webhook"), of: context.project)
            try current.etag.checkIfMatch(in: request)
            let edit = try WebhookEdit(of: current, by: patch)
            let events = try Self.events(edit.events)
            let url = edit.url == current.url ? edit.url : try await validatedURL(edit.url)
            let webhook = try await webhooks.changeWebhook(
                from: current, url: url, events: events, isActive: !edit.paused, by: context.user.id, at: .now)
            return (WebhookJSON(webhook), webhook.etag)
        }

        Endpoint(
            .delete, "projects/:project/webhooks/:webhook", name: "delete_webhook",
            summary: "Delete a webhook",
            access: .member(.curate, scopes: [.manage]),
            response: .noContent
        ) { _, context in
            try await webhooks.removeWebhook(context.id("webhook"), of: context.project, by: context.user.id, at: .now)
        }

        Endpoint(
            .post, "projects/:project/webhooks/:webhook/test", name: "test_webhook",
            summary: "Send a test event to a webhook",
            access: .member(.curate, scopes: [.manage]),
            response: .json(DeliveryJSON.self, status: .accepted)
        ) { _, context in
            try await DeliveryJSON(
                webhooks.testWebhook(context.id("webhook"), of: context.project, by: context.user.id, at: .now))
        }

        Endpoint(
            .get, "projects/:project/webhooks/:webhook/deliveries", name: "list_deliveries",
            summary: "List a webhook's deliveries, newest first",
            access: .member(.curate, scopes: [.manage]),
            query: [before, limit],
            response: .json(DeliveryPageJSON.self)
        ) { request, context in
            let (limit, before) = try (request[limit], WebhookDeliveryID(request[before]))
            let page = try await webhooks.deliveries(
                to: context.id("webhook"), of: context.project, before: before, limit: limit)
            return DeliveryPageJSON(deliveries: page.map(DeliveryJSON.init), next: page.last(ifFull: limit)?.id)
        }

        Endpoint(
            .post, "projects/:project/webhooks/:webhook/deliveries/:delivery/redelivery", name: "redeliver",
            summary: "Send a delivery again",
            access: .member(.curate, scopes: [.manage]),
            response: .json(DeliveryJSON.self, status: .accepted)
        ) { _, context in
            let delivery = try await webhooks.redeliver(
                context.id("delivery"), to: context.id("webhook"), of: context.project, by: context.user.id, at: .now)
            return DeliveryJSON(delivery)
        }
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

private struct WebhookInput: Decodable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["url": .nonEmptyString, "events": .webhookEvents]

    let url: String
    let events: [String]
}
