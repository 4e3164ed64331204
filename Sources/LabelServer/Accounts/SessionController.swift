import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore

/// Logging in with a password, and logging out.
struct SessionController: Controller {
    let tag = APITag.accounts
    let store: LabelStore
    let accounts: AccountService

    var endpoints: [Endpoint] {
        Endpoint(
            .post, "session", name: "create_session",
            summary: "Log in with a name and password",
            access: .anybody,
            body: .json(LoginInput.self),
            response: .jsonWithHeaders(SessionJSON.self, status: .created)
        ) { request, context, input in
            let session = try await accounts.logIn(
                name: input.name, password: input.password, from: context.remoteAddress)
            return (SessionJSON(session), .setting(SessionCookie.make(session.token, for: request)))
        }

        Endpoint(
            .get, "session", name: "get_session",
            summary: "Get the current user",
            access: .user(scopes: [.read, .annotate, .manage]),
            response: .json(SessionJSON.self)
        ) { _, context in
            SessionJSON(user: context.user)
        }

        Endpoint(
            .delete, "session", name: "delete_session",
            summary: "Log out",
            access: .session,
            response: .headersOnly(status: .noContent)
        ) { _, context in
            try await store.accounts.deleteSession(
                tokenHash: context.principal.secret.hash, of: context.user.id, at: .now)
            return .setting(SessionCookie.cleared)
        }
    }
}

private struct LoginInput: Decodable {
    /// The account's name.
    let name: String
    /// The account's password.
    let password: String
}
