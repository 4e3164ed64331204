import Foundation
import LabelServices
import LabelStore
import LabelWorker
import Logging
import QuorumCore
import ServiceRecords

/// Logs users in through an OpenID Connect provider and maps their identities to accounts.
///
/// Accounts are matched only by issuer and subject, never by name or email address
/// (docs/explanation/decisions/0014-accounts-by-subject.md).
struct OpenIDService: Sendable {
    /// The parameters that the provider passes to the callback URL.
    struct AuthorizationResponse: Sendable {
        let code: String
        let state: String
        /// The `iss` parameter (RFC 9207), if the provider sends it.
        let issuer: String?
    }

    /// Lenient, because users behind a proxy share an address and authorisation codes cannot be guessed.
    private static let rules = LoginThrottlePolicy(maxFailures: 30, lockout: .seconds(2), window: .seconds(900))
    private static let maxNextPathBytes = 1000

    let provider: OpenIDProvider
    private let store: LabelStore
    private let accounts: AccountService
    private let throttle: LoginThrottle
    private let logger: Logger

    init(provider: OpenIDProvider, store: LabelStore, accounts: AccountService, logger: Logger) {
        self.provider = provider
        self.store = store
        self.accounts = accounts
        self.logger = logger
        throttle = LoginThrottle(
            store: store, rules: Self.rules, errorMessage: "Too many failed log-ins")
    }

    /// Starts an authorisation code flow.
    ///
    /// - Parameters:
    ///   - invitation: The token of the invitation to accept.
    ///   - name: The account name that the invited user chose.
    ///   - next: The local path to open afterwards.
    /// - Returns: The URL to send the browser to, and the state to store in its cookie.
    func begin(
        _ purpose: LoginAttempt.Purpose, invitation: Secret?, name: String?, next: String?
    ) async throws -> (url: String, attempt: LoginAttempt) {
        let name = try FieldRules.optionalName(name, field: "name", maxLength: User.maxNameLength)
        // Reject an expired invitation before the round trip to the provider.
        if let invitation { _ = try await store.accounts.invitation(tokenHash: invitation.hash, at: .now) }
        let attempt = LoginAttempt(
            purpose, invitation: invitation?.text, name: name, next: next.flatMap(Self.localPath))
        return (try await mappingFailures { try await provider.authorizationURL(for: attempt) }, attempt)
    }

    /// Completes a login. It accepts the attempt's invitation, uses the identity's existing account, or creates an
    /// account if sign-up is allowed.
    ///
    /// - Parameter clientAddress: The client's IP address.
    func logIn(
        _ response: AuthorizationResponse, of attempt: LoginAttempt?, from clientAddress: String
    ) async throws -> (NewSession, project: ProjectID?) {
        let token = try await identify(response, of: attempt, as: [.login, .join], from: clientAddress)
        let identity = ExternalIdentity(issuer: token.issuer, subject: token.subject)
        let name = attempt?.name ?? Self.name(of: token)
        if let invitation = attempt?.invitation {
            let (user, project) = try await store.accounts.accept(
                tokenHash: Secret(invitation).hash, as: identity, named: name, at: .now)
            return (try await accounts.createSession(for: user), project)
        }
        if let user = try await store.accounts.user(with: identity) {
            return (try await accounts.createSession(for: user), nil)
        }
        guard provider.settings.signsUp else {
            try await store.accounts.recordFailedLogin(of: nil, at: .now)
            throw DomainError.forbidden(
                "No account here is linked to this identity. Ask for an invitation or, if you have a password, "
                    + "log in with it and connect the provider on your account page.")
        }
        return (try await accounts.createSession(for: store.accounts.signUp(identity, named: name, at: .now)), nil)
    }

    /// Links the identity to an existing account.
    func connect(
        _ response: AuthorizationResponse, of attempt: LoginAttempt?, to user: User, from clientAddress: String
    )
        async throws
    {
        let token = try await identify(response, of: attempt, as: [.connect], from: clientAddress)
        try await store.accounts.connect(
            ExternalIdentity(issuer: token.issuer, subject: token.subject), to: user.id, at: .now)
    }

    private func identify(
        _ response: AuthorizationResponse, of attempt: LoginAttempt?, as purposes: Set<LoginAttempt.Purpose>,
        from clientAddress: String
    ) async throws -> IDToken {
        guard let attempt, attempt.matchesState(response.state), purposes.contains(attempt.purpose) else {
            throw DomainError.unauthenticated(
                "This log-in took longer than ten minutes, or started in another window or browser; start again.")
        }
        guard try await isFromProvider(response) else {
            throw DomainError.unauthenticated("The response came from an unexpected provider; start again.")
        }
        // Account names cannot contain NUL, so this key never collides with that of a password login.
        let key = LoginThrottle.Key(name: "\0provider", address: clientAddress)
        try await throttle.begin(key, at: .now)
        let token = try await mappingFailures { try await provider.identify(response.code, of: attempt) }
        try await throttle.succeeded(key)
        return token
    }

    /// Checks that `iss` (RFC 9207), if present, is the provider or one of its trusted tenants.
    private func isFromProvider(_ response: AuthorizationResponse) async throws -> Bool {
        guard let issuer = response.issuer, issuer != provider.settings.issuer else { return true }
        guard !provider.settings.tenants.isEmpty else { return false }
        return try await mappingFailures { try await provider.issuers().contains(issuer) }
    }

    /// Logs the details of a `ProviderFailure` and rethrows it as a user-facing error.
    private func mappingFailures<Value>(_ body: () async throws -> Value) async throws -> Value {
        do {
            return try await body()
        } catch let failure as ProviderFailure {
            logger.warning("Log-in through the provider failed", metadata: ["reason": "\(failure)"])
            throw DomainError(failure, label: provider.settings.label)
        }
    }

    /// The default account name: the provider's display name, sanitised.
    private static func name(of token: IDToken) -> String {
        let printable = (token.displayName ?? "").unicodeScalars.filter { !FieldRules.isControl($0) }
        let name = FieldRules.normalised(
            String(String.UnicodeScalarView(printable.prefix(User.maxNameLength))))
        return name.isEmpty ? "Somebody" : name
    }

    /// Returns the text if it is a local path, or nil if a browser could resolve it to another host.
    static func localPath(_ text: String) -> String? {
        guard text.utf8.count <= maxNextPathBytes, text.hasPrefix("/"), !text.hasPrefix("//"), !text.contains("\\"),
            text.unicodeScalars.allSatisfy({ !FieldRules.isControl($0) && !$0.properties.isWhitespace })
        else { return nil }
        return text
    }
}
