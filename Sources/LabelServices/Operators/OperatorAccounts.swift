package import LabelStore
package import QuorumCore

/// Account administration for the command line.
package struct OperatorAccounts: Sendable {
    private let store: LabelStore

    package init(store: LabelStore) {
        self.store = store
    }

    package func users() async throws -> [(user: User, canLogIn: Bool)] { try await store.accounts.usersWithAccess() }

    /// - Parameter actor: The account shown as the inviter. It must have permission to invite.
    /// - Returns: The path of the invitation page. Anyone who has it can use it, once.
    package func invite(
        to project: ProjectID, as role: String, hours: Int?, by actor: String
    ) async throws -> (path: String, expiresAt: Timestamp) {
        try await asOperator {
            let (user, actorRole) = try await store.actor(named: actor, requiring: .people, in: project)
            let (pending, secret) = try await InvitationService(store: store).invite(
                to: project, as: role, hours: hours, by: user, actorRole: actorRole)
            return ("/invitation#\(secret.text)", pending.invitation.expiresAt)
        }
    }

    /// Sets a random password, ends the user's sessions and clears all login throttling.
    ///
    /// - Parameter keepsAccess: Whether to keep API tokens, linked identities and pending invitations.
    package func resetPassword(ofUserNamed name: String, keepsAccess: Bool) async throws -> PasswordReset {
        let user = try await store.user(named: name)
        let password = String(Secret().text.prefix(24))
        let hash = try await PasswordHasher(cost: .default).hash(password)
        let now = Timestamp.now
        let credentials = try await store.accounts.resetPassword(
            of: user.id, to: hash, keepsAccess: keepsAccess, at: now)
        let events = try await store.accounts.accessGrants(
            by: user.id, since: now.advanced(by: .seconds(-86_400 * PasswordReset.lookbackDays)))
        let names = try await store.accounts.userNames()
        return PasswordReset(
            user: user, password: password, credentials: credentials,
            accessGrants: events.map { PasswordReset.AccessGrant($0, names: names) })
    }

    /// Revokes all of a user's credentials and pending invitations. Their roles and answers are kept.
    ///
    /// - Throws: `StoreError` (`.conflict`) for the last admin who can log in.
    package func disable(userNamed name: String) async throws {
        try await store.accounts.disable(store.user(named: name).id, at: .now)
    }
}
