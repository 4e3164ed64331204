import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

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
            return (SessionJSON(session), .setting(SessionCookie.carrying(session.token, for: request)))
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
        ) { request, _ in
            .setting(try await endSessions(of: request))
        }
    }

    /// Ends all of the request's sessions in this database. A browser that has logged in to several replicas would
    /// otherwise stay logged in with its next cookie.
    ///
    /// - Returns: The expired cookies to send.
    private func endSessions(of request: Request) async throws -> [Cookie] {
        var expired: [Cookie] = []
        for secret in RequestCredentials(request).candidates {
            let session = try await store.accounts.authorization(of: .session(hash: secret.hash), to: nil, at: .now)
            guard let session else { continue }
            try await store.accounts.deleteSession(tokenHash: secret.hash, of: session.user.id, at: .now)
            expired += SessionCookie.clearing(secret, for: request)
        }
        return expired
    }
}

private struct LoginInput: Decodable {
    /// The account's name.
    let name: String
    /// The account's password.
    let password: String
}
