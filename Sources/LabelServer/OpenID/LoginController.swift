import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// Single sign-on through an OpenID Connect provider.
struct LoginController: Controller {
    let tag = APITag.accounts
    let allowsPasswords: Bool
    /// nil if no provider is configured.
    let openID: OpenIDService?
    let store: LabelStore

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "login", name: "get_login_methods",
            summary: "List the available login methods",
            access: .anybody,
            response: .json(LoginMethodsJSON.self)
        ) { _, _ in
            LoginMethodsJSON(password: allowsPasswords, provider: openID?.provider.settings.label)
        }

        Endpoint(
            .post, "login", name: "begin_login",
            summary: "Start a single sign-on login",
            access: .anybody,
            body: jsonRequiringProvider(BeginInput.self),
            response: .jsonWithHeaders(AuthorizationURLJSON.self, status: .created)
        ) { _, _, input in
            let service = try service()
            let invitation = input.purpose == .join ? input.invitation.map { Secret($0) } : nil
            let (url, attempt) = try await service.begin(
                input.purpose, invitation: invitation, name: input.name, next: input.next)
            return (AuthorizationURLJSON(url: url), .setting([try cookie(service).carrying(attempt)]))
        }

        Endpoint(
            .post, "login/answer", name: "complete_login",
            summary: "Complete a single sign-on login with the provider's response",
            access: .anybody,
            body: jsonRequiringProvider(CallbackInput.self),
            response: .jsonWithHeaders(SessionJSON.self, status: .created)
        ) { request, context, input in
            let service = try service()
            let attempt = cookie(service).attempt(of: request)
            let (session, project) = try await service.logIn(input.response, of: attempt, from: context.remoteAddress)
            let headers = HTTPFields.setting(
                SessionCookie.carrying(session.token, for: request) + [cookie(service).cleared])
            return (SessionJSON(session, project: project, next: attempt?.next), headers)
        }

        Endpoint(
            .get, "identities", name: "list_identities",
            summary: "List the single sign-on identities connected to your account",
            access: .session,
            response: .json([ConnectedIdentityJSON].self, under: "identities")
        ) { _, context in
            try await store.accounts.identities(of: context.user.id).map(ConnectedIdentityJSON.init)
        }

        Endpoint(
            .post, "identities", name: "connect_identity",
            summary: "Connect a single sign-on identity to your account",
            access: .session,
            body: jsonRequiringProvider(CallbackInput.self),
            response: .headersOnly(status: .noContent)
        ) { request, context, input in
            let service = try service()
            try await service.connect(
                input.response, of: cookie(service).attempt(of: request), to: context.user, from: context.remoteAddress)
            return .setting([cookie(service).cleared])
        }

        Endpoint(
            .delete, "identities/:identity", name: "disconnect_identity",
            summary: "Disconnect a single sign-on identity",
            access: .session,
            response: .noContent
        ) { _, context in
            try await store.accounts.disconnect(context.id("identity"), from: context.user.id, at: .now)
        }
    }

    /// A JSON body that is read only if a provider is configured. Otherwise the response is 404, whatever was sent.
    private func jsonRequiringProvider<Input: Decodable & Sendable>(_ type: Input.Type) -> BodyFormat<Input> {
        let json = BodyFormat.json(type)
        return BodyFormat(description: json.description) { request in
            _ = try service()
            return try await json.decode(request)
        }
    }

    private func service() throws -> OpenIDService {
        guard let openID else {
            throw DomainError.notFound("Single sign-on is not configured; log in with your name and password.")
        }
        return openID
    }

    private func cookie(_ service: OpenIDService) -> LoginAttemptCookie {
        LoginAttemptCookie(isSecure: service.provider.settings.isSecure)
    }
}

private struct BeginInput: Decodable {
    /// The token of an invitation to accept.
    let invitation: String?
    /// The account name that an invited user chose.
    let name: String?
    /// The local path to open after logging in.
    let next: String?
    /// Whether to link the identity to the current account instead of logging in.
    let connect: Bool?

    var purpose: LoginAttempt.Purpose {
        if connect == true { return .connect }
        return invitation == nil ? .login : .join
    }
}

private struct CallbackInput: Decodable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["code": .nonEmptyString, "state": .nonEmptyString]

    /// The parameter `code` of the provider's redirect.
    let code: String
    /// Its parameter `state`.
    let state: String
    /// Its parameter `iss`, if it has one.
    let iss: String?

    var response: OpenIDService.AuthorizationResponse { .init(code: code, state: state, issuer: iss) }
}

private struct AuthorizationURLJSON: Codable, Sendable {
    /// The provider's page to send the browser to.
    let url: String
}

private struct LoginMethodsJSON: Codable, Sendable {
    /// Whether passwords are accepted.
    let password: Bool
    /// The label of the single sign-on button.
    @Nullable var provider: String?
}

private struct ConnectedIdentityJSON: Codable, Sendable {
    let id: ConnectedIdentityID
    /// The provider's issuer URL.
    let issuer: String
    /// When it was connected to the account.
    let connectedAt: DateTime

    init(_ identity: ConnectedIdentity) {
        id = identity.id
        issuer = identity.issuer
        connectedAt = identity.connectedAt.dateTime
    }
}
