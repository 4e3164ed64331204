import Foundation
import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// The caller's own settings for the pages, such as keys and snippets. Only the pages know what the values mean.
struct PreferenceController: Controller {
    let tag = APITag.accounts
    let store: LabelStore

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "preferences", name: "get_preferences",
            summary: "Get your keys, snippets and other settings for the pages",
            access: .session,
            response: .json(PreferencesJSON.self)
        ) { _, context in
            PreferencesJSON(stored: try await store.accounts.preferences(of: context.user.id))
        }

        Endpoint(
            .post, "preferences", name: "change_preferences",
            summary: "Set some of your preferences, or remove them with null",
            access: .session,
            body: .freeForm(PreferencesJSON.self),
            response: .json(PreferencesJSON.self)
        ) { _, context, input in
            let changes = try PreferencesJSON.changes(in: input)
            return PreferencesJSON(stored: try await store.accounts.changePreferences(changes, of: context.user.id))
        }
    }
}

private struct PreferencesJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Preferences"
    private static let maxNameLength = 40

    /// The user's settings of the pages, by name.
    let preferences: [String: JSONTree]

    /// A value that an earlier version stored beyond the depth limit is returned as its JSON text.
    init(stored: [String: String]) {
        preferences = stored.mapValues { (try? JSONTree(parsing: Data($0.utf8))) ?? .string($0) }
    }

    /// The values of a request in their stored form, with nil for those to remove.
    static func changes(in body: JSONTree) throws -> [String: String?] {
        guard let fields = body.members else { throw DomainError.bodyIsNotAnObject }
        if let unknown = fields.keys.filter({ $0 != "preferences" }).min() { throw DomainError.unknownField(unknown) }
        guard let preferences = fields["preferences"]?.members else {
            throw DomainError.invalid("preferences", "The field \"preferences\" must be an object.")
        }
        guard preferences.keys.allSatisfy(Self.isName) else {
            throw DomainError.invalid(
                "preferences",
                "The name of a preference has 1 to \(Self.maxNameLength) lower-case letters, digits and hyphens.")
        }
        return preferences.mapValues { $0 == .null ? nil : $0.json }
    }

    private static func isName(_ name: String) -> Bool {
        (1...maxNameLength).contains(name.utf8.count)
            && name.utf8.allSatisfy("abcdefghijklmnopqrstuvwxyz0123456789-".utf8.contains)
    }
}
