import HTTPTypes
import Hummingbird
import LabelServices
import QuorumCore

/// The caller's API tokens.
struct TokenController: Controller {
    let tag = APITag.accounts
    let tokens: TokenService

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "tokens", name: "list_tokens",
            summary: "List your API tokens",
            access: .session,
            response: .json([APITokenJSON].self, under: "tokens")
        ) { _, context in
            try await tokens.tokens(of: context.user).map { APITokenJSON($0) }
        }

        Endpoint(
            .post, "tokens", name: "create_token",
            summary: "Create an API token",
            access: .session,
            body: .json(TokenInput.self),
            response: .json(APITokenJSON.self, status: .created)
        ) { _, context, input in
            let (token, secret) = try await tokens.create(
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
            try await tokens.revoke(context.id("token"), of: context.user)
        }
    }
}

private struct TokenInput: Decodable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = [
        "name": .nonEmptyString,
        "scopes": .array(.cases(of: TokenScope.self)),
        "days": .range(TokenService.lifetimeDays),
    ]

    let name: String
    let scopes: [String]
    let project: ProjectID?
    let days: Int?
}
