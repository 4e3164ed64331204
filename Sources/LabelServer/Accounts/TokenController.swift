import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// The caller's API tokens.
struct TokenController: Controller {
    let tag = APITag.accounts
    let store: LabelStore

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "tokens", name: "list_tokens",
            summary: "List your API tokens",
            access: .session,
            response: .json([APITokenJSON].self, under: "tokens")
        ) { _, context in
            try await store.accounts.tokens(of: context.user.id).map { APITokenJSON($0) }
        }

        Endpoint(
            .post, "tokens", name: "create_token",
            summary: "Create an API token",
            access: .session,
            body: .json(TokenInput.self),
            response: .json(APITokenJSON.self, status: .created)
        ) { _, context, input in
            let (token, secret) = try await TokenService(store: store).create(
                named: input.name, scopes: input.scopes, project: input.project, days: input.days, for: context.user,
                by: context.user.id)
            return APITokenJSON(token, secret: secret)
        }

        Endpoint(
            .delete, "tokens/:token", name: "revoke_token",
            summary: "Revoke an API token",
            access: .session,
            response: .noContent
        ) { _, context in
            try await store.accounts.revokeToken(
                context.id("token"), of: context.user.id, by: context.user.id, at: .now)
        }
    }
}

private struct TokenInput: Decodable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = [
        "name": .nonEmptyString,
        "scopes": .array(.cases(of: TokenScope.self)),
        "days": .range(TokenService.lifetimeDays),
    ]

    /// What you call the token.
    let name: String
    /// What the token may be used for.
    let scopes: [String]
    /// The only project that the token is valid for. The default is all.
    let project: ProjectID?
    /// How long the token is valid. The default is 90.
    let days: Int?
}
