package import QuorumCore
package import ServiceRecords

/// A single-use link with which a user chooses a new password. A user has at most one.
package struct ResetLink: Sendable {
    package let user: User
    package let createdBy: UserID
    package let expiresAt: Timestamp
}

extension AccountStore {
    /// Creates a reset link, replacing the user's previous one. The account does not change until the link is used.
    ///
    /// - Throws: `.forbidden` if the actor may not reset this password, or `.conflict` if the account has none.
    package func createResetLink(
        for user: UserID, tokenHash: String, expiresAt: Timestamp, by actor: UserID, at: Timestamp
    ) async throws(StoreError) -> ResetLink {
        try await write { (db) throws(StoreError) in
            let account = try db.requireResettable(user, by: actor)
            try db.run(
                """
                INSERT INTO reset_link (account, token_hash, created_by, created_at, expires_at)
                VALUES ($1, $2, $3, $4, $5)
                ON CONFLICT (account) DO UPDATE SET token_hash = $2, created_by = $3, created_at = $4, expires_at = $5
                """, user, tokenHash, actor, at, expiresAt)
            db.audit("user.reset_link_made", "user \(user)", by: actor, at: at)
            return ResetLink(user: account, createdBy: actor, expiresAt: expiresAt)
        }
    }

    /// - Throws: `.notFound` if the link is no longer valid.
    package func resetLink(tokenHash: String, at: Timestamp) async throws(StoreError) -> ResetLink {
        try await read { (db) throws(StoreError) in try db.resetLink(tokenHash: tokenHash, at: at) }
    }

    /// Uses up a reset link: sets the password, and revokes the user's other credentials and their invitations.
    ///
    /// - Throws: `.notFound` if the link is no longer valid.
    package func redeemResetLink(
        tokenHash: String, passwordHash: String, at: Timestamp
    ) async throws(StoreError) -> User {
        try await revoke { (db) throws(StoreError) in
            let link = try db.resetLink(tokenHash: tokenHash, at: at)
            let user = link.user.id
            // The account is locked before the link, as in every other change of a password.
            try db.run("UPDATE account SET password_hash = $2 WHERE id = $1", user, passwordHash)
            guard try db.run("DELETE FROM reset_link WHERE token_hash = $1", tokenHash) == 1 else {
                throw StoreError.invalidResetLink
            }
            let revoked = try db.credentials(of: user, at: at).auditDetail
            try db.deleteCredentials(of: user)
            try db.recordRevocations([db.revocation(.access, of: user)], at: at)
            db.audit("user.password_reset", "user \(user)", detail: revoked, by: link.createdBy, at: at)
            return link.user
        }
    }

    /// Deletes expired reset links and invitations, and with them the names of the people who were invited.
    package func removeExpiredLinks(at: Timestamp) async throws(StoreError) {
        for table in ["reset_link", "invitation"] {
            let expired = "FROM \(table) WHERE expires_at <= $1"
            guard try await readExists("SELECT 1 \(expired)", at) else { continue }
            try await writeStatement("DELETE \(expired)", at)
        }
    }
}

extension AccountStore.Transaction {
    /// Looks up a link. It is valid only while its creator could still create it, since roles may have changed.
    fileprivate func resetLink(tokenHash: String, at: Timestamp) throws(StoreError) -> ResetLink {
        let row = try one(
            "SELECT account, created_by, expires_at FROM reset_link WHERE token_hash = $1 AND expires_at > $2",
            tokenHash, at, or: .invalidResetLink)
        let (user, creator, expiresAt) = try row.decode(UserID.self, UserID.self, Timestamp.self)
        do {
            return ResetLink(user: try requireResettable(user, by: creator), createdBy: creator, expiresAt: expiresAt)
        } catch {
            throw error.isClientError ? StoreError.invalidResetLink : error
        }
    }

    /// Returns the account after checking that the actor would gain no rights by using its reset link themselves.
    fileprivate func requireResettable(_ user: UserID, by actor: UserID) throws(StoreError) -> User {
        guard user != actor else { throw StoreError(.forbidden, "Change your own password on your account page.") }
        let (account, passwordHash) = try self.account(user)
        if try self.account(actor).user.role != .admin {
            // Somebody who logs in through a provider might not notice that their password was taken.
            guard account.role != .admin, try identities(of: user).isEmpty, try outranksEverywhere(actor, user) else {
                throw StoreError(
                    .forbidden, "This account has access that you do not manage; ask an admin to reset its password.")
            }
        }
        guard !passwordHash.isEmpty, passwordHash != AccountStore.noPassword else {
            throw StoreError(
                .conflict, "This account has no password to reset; it is disabled, imported or uses single sign-on.")
        }
        return account
    }

    /// Whether the user is in a project, and the actor manages them from a higher role in each of their projects.
    private func outranksEverywhere(_ actor: UserID, _ user: UserID) throws(StoreError) -> Bool {
        let rows = try all(
            """
            SELECT theirs.role, mine.role FROM membership theirs
            LEFT JOIN membership mine ON mine.project = theirs.project AND mine.account = $2
            WHERE theirs.account = $1
            """, user, actor)
        for row in rows {
            let (role, actorRole) = try row.decode(ProjectRole.self, ProjectRole?.self)
            guard let actorRole, actorRole != role, actorRole.assignableRoles.contains(role) else { return false }
        }
        return !rows.isEmpty
    }

    private func account(_ id: UserID) throws(StoreError) -> (user: User, passwordHash: String) {
        let row = try one(
            "SELECT \(User.columns), a.password_hash FROM account a WHERE a.id = $1", id,
            or: StoreError(.notFound, "There is no user \(id)."))
        return try row.decode(User.self, String.self)
    }
}

extension StoreError {
    fileprivate static var invalidResetLink: StoreError {
        StoreError(.notFound, "This link has been used or is no longer valid; ask for a new one.")
    }
}
