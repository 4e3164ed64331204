package import LabelStore
package import QuorumCore
package import ServiceRecords

/// Creates API tokens.
package struct TokenService: Sendable {
    private static let maxNameLength = 64
    package static let lifetimeDays = 1...366
    private static let defaultLifetimeDays = 90
    private static let maxTokensPerUser = 100

    let store: LabelStore

    package init(store: LabelStore) { self.store = store }

    /// - Parameters:
    ///   - project: The project to restrict the token to, or nil for no restriction.
    ///   - days: The token's lifetime, or nil for the default.
    ///   - actor: nil for an operator on the command line.
    package func create(
        named name: String, scopes: [String], project: ProjectID?, days: Int?, for user: User, by actor: UserID?
    ) async throws -> (APIToken, Secret) {
        let name = try FieldRules.name(name, field: "name", maxLength: Self.maxNameLength)
        let scopes = try scopes.enumerated().map {
            try FieldRules.choice($0.element, field: "scopes.\($0.offset)", of: TokenScope.self)
        }
        guard !scopes.isEmpty else {
            throw DomainError.invalid("scopes", "A token needs at least one scope: read, annotate or manage.")
        }
        let days = days ?? Self.defaultLifetimeDays
        guard Self.lifetimeDays.contains(days) else {
            throw DomainError.invalid("days", "A token can be valid for 1 to 366 days, not \(days).")
        }
        guard try await store.accounts.tokens(of: user.id).count < Self.maxTokensPerUser else {
            throw DomainError.conflict("You have \(Self.maxTokensPerUser) tokens; revoke some that you do not use.")
        }
        if let project { try await checkMembership(of: user, in: project) }
        let secret = Secret.makeAPIToken()
        let now = Timestamp.now
        let token = try await store.accounts.createToken(
            named: name, scopes: Set(scopes), in: project, tokenHash: secret.hash,
            expiresAt: now.advanced(by: .seconds(days * 86_400)), for: user.id, by: actor, at: now)
        return (token, secret)
    }

    /// Fails the same way for a missing project and for one that the user is not a member of, so that it does not
    /// reveal which projects exist.
    private func checkMembership(of user: User, in project: ProjectID) async throws {
        let isMember =
            if user.role == .admin {
                try await store.projects.all().contains { $0.id == project }
            } else {
                try await store.accounts.memberships(of: user.id)[project] != nil
            }
        guard isMember else {
            throw DomainError.invalid(
                "project", "\(user.name) is not a member of project \(project); choose one of their projects.")
        }
    }
}
