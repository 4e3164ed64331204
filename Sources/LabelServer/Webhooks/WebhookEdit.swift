import Foundation
import LabelServices
import QuorumCore
import ServiceRecords

/// A webhook's editable fields after a JSON Merge Patch.
struct WebhookEdit: Codable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["url": .nonEmptyString, "events": .webhookEvents]

    let url: String
    let events: [String]
    let paused: Bool

    /// - Throws: `DomainError` if the patch has an unknown field or removes one.
    init(of webhook: Webhook, by patch: JSONTree) throws {
        guard let changes = patch.members else { throw DomainError.bodyIsNotAnObject }
        let document = try JSONTree(parsing: JSONEncoder.api.encode(WebhookEdit(webhook)))
        if let unknown = document.unknownMember(of: patch) {
            throw DomainError.invalid(
                unknown, "A webhook has no editable field \"\(unknown.prefix(100))\"; use url, events or paused.")
        }
        if let removed = changes.first(where: { $0.value == .null })?.key {
            throw DomainError.invalid(removed, "The field \"\(removed)\" cannot be removed; set a new value instead.")
        }
        self = try APIDecoder.decode(WebhookEdit.self, from: Data(document.merged(with: patch).json.utf8))
    }

    private init(_ webhook: Webhook) {
        url = webhook.url
        events = webhook.events.map(\.rawValue).sorted()
        paused = !webhook.isActive
    }
}

extension Webhook {
    /// Changes with the editable fields, and when the server disables the webhook.
    var etag: EntityTag {
        let timestamps = [pausedAt, disabled?.at].map { $0.map { "\($0.milliseconds)" } ?? "-" }
        let state = [url] + events.map(\.rawValue).sorted() + timestamps
        return EntityTag(digesting: Array(state.joined(separator: " ").utf8))
    }
}
