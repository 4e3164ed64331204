package import LabelStore
package import QuorumCore

/// API token administration for the command line, for example in provisioning scripts.
package struct OperatorTokens: Sendable {
    private let store: LabelStore

    package init(store: LabelStore) {
        self.store = store
    }

    /// - Parameters:
    ///   - days: The token's lifetime. Defaults to 90.
    ///   - user: The account that the token acts for.
    /// - Returns: The token and its secret, which cannot be retrieved later.
    /// - Throws: `ServerError` if a value is invalid or the account is disabled.
    package func create(
        named name: String, scopes: [TokenScope], project: ProjectID?, days: Int?, forUserNamed user: String
    ) async throws -> (token: APIToken, secret: String) {
        let owner = try await store.actor(named: user)
        do {
            let (token, secret) = try await TokenService(store: store).create(
                named: name, scopes: scopes.map(\.rawValue), project: project, days: days, for: owner, by: nil)
            return (token, secret.text)
        } catch let error as DomainError {
            throw ServerError(.token, error.message)
        }
    }

    /// Lists one user's tokens, or all tokens if `user` is nil.
    package func tokens(ofUserNamed user: String?) async throws -> [(owner: User, token: APIToken)] {
        let owners = if let user { [try await store.user(named: user)] } else { try await store.accounts.users() }
        var found: [(owner: User, token: APIToken)] = []
        for owner in owners { found += try await store.accounts.tokens(of: owner.id).map { (owner, $0) } }
        return found
    }

    package func revoke(_ token: APITokenID) async throws {
        try await store.accounts.revokeToken(token, of: nil, by: nil, at: .now)
    }
}
