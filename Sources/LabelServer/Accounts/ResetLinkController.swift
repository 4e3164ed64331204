import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// Links with which somebody who forgot their password chooses a new one. Only a logged-in person can create one.
struct ResetLinkController: Controller {
    let tag = APITag.accounts
    let accounts: AccountService
    let store: LabelStore

    var endpoints: [Endpoint] {
        Endpoint(
            .post, "projects/:project/members/:user/reset-link", name: "create_member_reset_link",
            summary: "Create a link that resets a member's password",
            access: .member(.people, scopes: []),
            response: .json(ResetLinkJSON.self, status: .created)
        ) { _, context in
            let member = try await store.accounts.member(context.id("user"), of: context.project)
            let (link, secret) = try await accounts.createResetLink(for: member.user, by: context.user)
            return ResetLinkJSON(link, secret: secret)
        }

        Endpoint(
            .post, "users/:user/reset-link", name: "create_user_reset_link",
            summary: "Create a link that resets a user's password",
            access: .admin(scopes: []),
            response: .json(ResetLinkJSON.self, status: .created)
        ) { _, context in
            let (link, secret) = try await accounts.createResetLink(for: context.id("user"), by: context.user)
            return ResetLinkJSON(link, secret: secret)
        }

        Endpoint(
            .post, "reset-link", name: "preview_reset_link",
            summary: "Look up whose password a link resets",
            access: .anybody,
            body: .json(LinkInput.self),
            response: .json(ResetLinkJSON.self)
        ) { _, _, input in
            ResetLinkJSON(try await accounts.resetLink(Secret(input.token)))
        }

        Endpoint(
            .post, "reset-link/password", name: "reset_password",
            summary: "Choose a new password with a reset link, and log in",
            access: .anybody,
            body: .json(ResetInput.self),
            response: .jsonWithHeaders(SessionJSON.self, status: .created)
        ) { request, _, input in
            let session = try await accounts.resetPassword(with: Secret(input.token), to: input.password)
            return (SessionJSON(session), .setting(SessionCookie.carrying(session.token, for: request)))
        }
    }
}

private struct ResetLinkJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "ResetLink"

    /// The name of the account.
    let name: String
    /// When the link stops working.
    let expiresAt: DateTime
    /// The secret of the link. Only present when the link is created.
    let token: String?

    init(_ link: ResetLink, secret: Secret? = nil) {
        name = link.user.name
        expiresAt = link.expiresAt.dateTime
        token = secret?.text
    }
}

private struct LinkInput: Decodable {
    /// The secret of the reset link.
    let token: String
}

private struct ResetInput: Decodable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["password": .newPassword]

    /// The secret of the reset link.
    let token: String
    /// The new password.
    let password: String
}
