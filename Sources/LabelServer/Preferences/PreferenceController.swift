import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore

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
            try PreferencesJSON(stored: await store.accounts.preferences(of: context.user.id))
        }

        Endpoint(
            .post, "preferences", name: "change_preferences",
            summary: "Set some of your preferences, or remove them with null",
            access: .session,
            body: .json(PreferencesJSON.self),
            response: .json(PreferencesJSON.self)
        ) { _, context, input in
            try PreferencesJSON(stored: await store.accounts.changePreferences(input.changes(), of: context.user.id))
        }
    }
}

private struct PreferencesJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Preferences"
    private static let maxNameLength = 40

    let preferences: [String: JSONValue]

    init(stored: [String: String]) throws {
        preferences = try stored.mapValues(JSONValue.init(storedJSON:))
    }

    /// The values in their stored form, with nil for those to remove.
    func changes() throws -> [String: String?] {
        guard preferences.keys.allSatisfy(Self.isName) else {
            throw DomainError.invalid(
                "preferences",
                "The name of a preference has 1 to \(Self.maxNameLength) lower-case letters, digits and hyphens.")
        }
        return try preferences.mapValues { $0 == .null ? nil : try $0.storedJSON() }
    }

    private static func isName(_ name: String) -> Bool {
        (1...maxNameLength).contains(name.utf8.count)
            && name.utf8.allSatisfy("abcdefghijklmnopqrstuvwxyz0123456789-".utf8.contains)
    }
}
