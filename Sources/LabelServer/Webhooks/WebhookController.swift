import HTTPTypes
import Hummingbird
import LabelServices
import QuorumCore

/// A project's webhooks and their deliveries.
struct WebhookController: Controller {
    let tag = APITag.webhooks
    let webhooks: WebhookService

    private let limit = QueryParameter.limit(max: 200, default: 50)
    private let before = QueryParameter.before

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/webhooks", name: "list_webhooks",
            summary: "List a project's webhooks",
            access: .member(.curate, scopes: [.manage]),
            response: .json([WebhookJSON].self, under: "webhooks")
        ) { _, context in
            try await webhooks.webhooks(of: context.project).map { WebhookJSON($0) }
        }

        Endpoint(
            .post, "projects/:project/webhooks", name: "create_webhook",
            summary: "Create a webhook",
            access: .member(.curate, scopes: [.manage]),
            body: .json(WebhookInput.self),
            response: .json(WebhookJSON.self, status: .created)
        ) { _, context, input in
            let (webhook, secret) = try await webhooks.create(
                in: context.project, url: input.url, events: input.events, by: context.user)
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
            let webhook = try await webhooks.update(
                current, url: edit.url, events: edit.events, isPaused: edit.paused, by: context.user)
            return (WebhookJSON(webhook), webhook.etag)
        }

        Endpoint(
            .delete, "projects/:project/webhooks/:webhook", name: "delete_webhook",
            summary: "Delete a webhook",
            access: .member(.curate, scopes: [.manage]),
            response: .noContent
        ) { _, context in
            try await webhooks.remove(context.id("webhook"), of: context.project, by: context.user)
        }

        Endpoint(
            .post, "projects/:project/webhooks/:webhook/test", name: "test_webhook",
            summary: "Send a test event to a webhook",
            access: .member(.curate, scopes: [.manage]),
            response: .json(DeliveryJSON.self, status: .accepted)
        ) { _, context in
            DeliveryJSON(try await webhooks.test(context.id("webhook"), of: context.project, by: context.user))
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
            return DeliveryPageJSON(page, isFull: page.count == limit)
        }

        Endpoint(
            .post, "projects/:project/webhooks/:webhook/deliveries/:delivery/redelivery", name: "redeliver",
            summary: "Send a delivery again",
            access: .member(.curate, scopes: [.manage]),
            response: .json(DeliveryJSON.self, status: .accepted)
        ) { _, context in
            let delivery = try await webhooks.redeliver(
                context.id("delivery"), to: context.id("webhook"), of: context.project, by: context.user)
            return DeliveryJSON(delivery)
        }
    }
}

private struct WebhookInput: Decodable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["url": .nonEmptyString, "events": .webhookEvents]

    let url: String
    let events: [String]
}
