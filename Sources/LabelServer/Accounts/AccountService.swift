import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// A newly created session with its secret token.
struct NewSession: Sendable {
    let user: User
    let token: Secret
}

/// Accounts and sessions.
struct AccountService: Sendable {
    static let minPasswordLength = 8
    private static let maxPasswordBytes = 1024
    private static let resetLinkLifetime = Duration.seconds(3600)

    private let store: LabelStore
    private let hasher: PasswordHasher
    private let throttle: LoginThrottle
    private let sessionLength: Duration
    /// Whether password login and sign-up are enabled. Creating the first admin works either way.
    private let allowsPasswords: Bool

    init(store: LabelStore, hasher: PasswordHasher, sessionLength: Duration, allowsPasswords: Bool) {
        self.store = store
        self.hasher = hasher
        self.sessionLength = sessionLength
        self.allowsPasswords = allowsPasswords
        throttle = LoginThrottle(store: store)
    }

    func createFirstAdmin(name: String, password: String) async throws -> NewSession {
        let name = try FieldRules.name(name, field: "name", maxLength: User.maxNameLength)
        let hash = try await hash(password)
        return try await createSession(for: store.accounts.createFirstAdmin(name: name, passwordHash: hash, at: .now))
    }

    /// - Parameters:
    ///   - role: A service role (`admin` or `member`), or the user's role in `projects`.
    ///   - projects: The projects to add the user to. nil means all projects, and is allowed only for annotators and
    ///     viewers.
    func createUser(
        name: String, password: String, role: String, projects: [ProjectID]?, by admin: User
    ) async throws -> User {
        try checkPasswordsAllowed()
        let name = try FieldRules.name(name, field: "name", maxLength: User.maxNameLength)
        guard let projectRole = ProjectRole(rawValue: role) else {
            guard let serviceRole = ServiceRole(rawValue: role) else {
                let allowed = (ServiceRole.allCases.map(\.rawValue) + ProjectRole.allCases.map(\.rawValue))
                throw DomainError.invalid(
                    "role",
                    "\"role\" must be one of: \(allowed.joined(separator: ", ")); got \"\(role.prefix(100))\".")
            }
            guard projects?.isEmpty ?? true else {
                throw DomainError.invalid("projects", "Projects require a project role such as annotator, not \(role).")
            }
            return try await store.accounts.createUser(
                name: name, passwordHash: hash(password), role: serviceRole, by: admin.id, at: .now)
        }
        let mayJoinAllProjects = projectRole == .annotator || projectRole == .viewer
        guard projects != nil || mayJoinAllProjects else {
            throw DomainError.invalid("projects", "List the IDs of the projects in which \(name) should be \(role).")
        }
        let projectIDs = if let projects { projects } else { try await store.projects.activeProjects() }
        return try await store.accounts.createUser(
            name: name, passwordHash: hash(password), role: .member,
            in: Dictionary(projectIDs.map { ($0, projectRole) }) { first, _ in first }, by: admin.id, at: .now)
    }

    /// Accepts an invitation with a new account and logs the user in.
    func join(_ invitation: Secret, name: String, password: String) async throws -> (NewSession, ProjectID) {
        try checkPasswordsAllowed()
        let name = try FieldRules.name(name, field: "name", maxLength: User.maxNameLength)
        // Check the invitation first, so that an invalid one cannot trigger an expensive password hash.
        _ = try await store.accounts.invitation(tokenHash: invitation.hash, at: .now)
        let (user, project) = try await store.accounts.accept(
            tokenHash: invitation.hash, asNew: name, passwordHash: hash(password), at: .now)
        return (try await createSession(for: user), project)
    }

    /// - Throws: `DomainError`, the same for a wrong name as for a wrong password, or after too many failures.
    func logIn(name: String, password: String, from address: String) async throws -> NewSession {
        try checkPasswordsAllowed()
        let name = FieldRules.normalised(name)
        let key = LoginThrottle.Key(name: String(name.prefix(User.maxNameLength)), address: address)
        try await throttle.begin(key, at: .now)
        // Names never contain NUL, and the databases reject it.
        let account = name.utf8.contains(0) ? nil : try await store.accounts.credentials(of: name)
        let isWithinLimit = password.utf8.count <= Self.maxPasswordBytes
        // Hash even for an unknown name, so that timing does not reveal which accounts exist.
        let matches = try await hasher.verify(isWithinLimit ? password : "", against: account?.passwordHash)
        guard let account, matches, isWithinLimit else {
            try await store.accounts.recordFailedLogin(of: account?.user.id, at: .now)
            throw DomainError.unauthenticated("The name or the password is wrong; check both.")
        }
        try await throttle.succeeded(key)
        return try await createSession(for: account.user, provenBy: account.passwordHash)
    }

    /// Changes a user's own password and ends all their sessions except `session`.
    ///
    /// - Throws: `DomainError` if a field is invalid or the account has no password, or after too many wrong
    ///   passwords.
    func changePassword(
        of user: User, from current: String, to new: String, keeping session: Secret, from address: String
    ) async throws {
        try checkPasswordsAllowed()
        guard let storedHash = try await store.accounts.passwordHash(of: user.id) else {
            throw DomainError.conflict("Your account has no password to change; you log in through a provider.")
        }
        try Self.validate(new)
        // Throttle as for a login, so that an unattended session does not allow faster guessing.
        let key = LoginThrottle.Key(name: user.name, address: address)
        try await throttle.begin(key, at: .now)
        guard current.utf8.count <= Self.maxPasswordBytes, try await hasher.verify(current, against: storedHash) else {
            try await store.accounts.recordFailedLogin(of: user.id, at: .now)
            throw DomainError.invalid("current_password", "That is not your password; enter the one you log in with.")
        }
        try await throttle.succeeded(key)
        try await store.accounts.changePassword(
            of: user.id, from: storedHash, to: hasher.hash(new), keeping: session.hash, at: .now)
    }

    /// Creates a link with which another user chooses a new password.
    func createResetLink(for user: UserID, by actor: User) async throws -> (ResetLink, Secret) {
        try checkPasswordsAllowed()
        let (secret, now) = (Secret(), Timestamp.now)
        let link = try await store.accounts.createResetLink(
            for: user, tokenHash: secret.hash, expiresAt: now.advanced(by: Self.resetLinkLifetime), by: actor.id,
            at: now)
        return (link, secret)
    }

    func resetLink(_ secret: Secret) async throws -> ResetLink {
        try checkPasswordsAllowed()
        return try await store.accounts.resetLink(tokenHash: secret.hash, at: .now)
    }

    /// Sets a password with a reset link, and logs the user in.
    func resetPassword(with link: Secret, to password: String) async throws -> NewSession {
        // Check the link first, so that an invalid one cannot trigger an expensive password hash.
        _ = try await resetLink(link)
        let hash = try await hash(password)
        let user = try await store.accounts.redeemResetLink(tokenHash: link.hash, passwordHash: hash, at: .now)
        return try await createSession(for: user, provenBy: hash)
    }

    /// Creates a session for a user who has already authenticated.
    ///
    /// - Parameter passwordHash: The stored hash that their password was checked against, if they used a password.
    func createSession(for user: User, provenBy passwordHash: String? = nil) async throws -> NewSession {
        let token = Secret()
        let now = Timestamp.now
        try await store.accounts.createSession(
            tokenHash: token.hash, user: user.id, provenBy: passwordHash, expiresAt: now.advanced(by: sessionLength),
            at: now)
        return NewSession(user: user, token: token)
    }

    private func checkPasswordsAllowed() throws {
        guard allowsPasswords else {
            throw DomainError.forbidden(
                "Password login is switched off; use the single sign-on button on the login page.")
        }
    }

    private func hash(_ password: String) async throws -> String {
        try Self.validate(password)
        return try await hasher.hash(password)
    }

    /// - Throws: `DomainError` if the password is too short or too long.
    private static func validate(_ password: String) throws {
        guard password.unicodeScalars.count >= minPasswordLength else {
            throw DomainError.invalid(
                "password", "The password is too short; use at least \(minPasswordLength) characters.")
        }
        guard password.utf8.count <= maxPasswordBytes else {
            throw DomainError.invalid("password", "The password is too long; use at most \(maxPasswordBytes) bytes.")
        }
    }
}
