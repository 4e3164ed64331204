package import QuorumCore
package import ServiceRecords

extension AccountStore {
    /// Returns all users who are not erased, oldest first, and whether each can log in.
    package func usersWithAccess() async throws(StoreError) -> [(user: User, canLogIn: Bool)] {
        try await read { (db) throws(StoreError) in
            try db.all(
                """
                SELECT \(User.columns), CASE WHEN \(User.canLogIn) THEN 1 ELSE 0 END FROM account a
                WHERE a.erased_at IS NULL ORDER BY a.id
                """
            ).decodeAll(User.self, Bool.self)
        }
    }

    /// Returns whether the user has a password or a connected identity.
    package func canLogIn(_ user: UserID) async throws(StoreError) -> Bool {
        try await readExists("SELECT 1 FROM account a WHERE a.id = $1 AND \(User.canLogIn)", user)
    }

    /// Sets a new password, ends the user's sessions and clears login throttling for all users.
    ///
    /// - Parameter keepsAccess: Whether to keep the user's API tokens, identities and invitations.
    /// - Returns: The credentials that existed before the reset.
    package func resetPassword(
        of user: UserID, to hash: String, keepsAccess: Bool = false, at: Timestamp
    ) async throws(StoreError) -> UserCredentials {
        try await revoke { (db) throws(StoreError) in
            try db.run("UPDATE account SET password_hash = $2 WHERE id = $1", user, hash)
            let credentials = try db.credentials(of: user, at: at)
            if keepsAccess {
                for table in ["session", "reset_link"] { try db.run("DELETE FROM \(table) WHERE account = $1", user) }
            } else {
                try db.deleteCredentials(of: user)
            }
            try db.run("DELETE FROM login_failure")
            try db.recordRevocations([db.revocation(keepsAccess ? .password : .access, of: user)], at: at)
            db.audit(
                "user.password_reset", "user \(user)", detail: keepsAccess ? "" : credentials.auditDetail, by: nil,
                at: at)
            return credentials
        }
    }

    /// Returns the audit events in which a user gave others access, oldest first: accounts, memberships, webhooks,
    /// models, reset links, invitations, and the acceptance of those invitations.
    ///
    /// - Complexity: O(*n*) for *n* events in the audit log.
    package func accessGrants(by user: UserID, since: Timestamp) async throws(StoreError) -> [AuditEvent] {
        try await read { (db) throws(StoreError) in
            // `$3` and `$4` exclude the events about the user's own account and memberships.
            let grants = try db.auditEvents(
                """
                actor = $1 AND at >= $2 AND subject <> $3 AND detail NOT LIKE $4 AND action IN ('user.created',
                    'user.claimed', 'member.added', 'member.changed', 'invitation.made', 'webhook.made',
                    'webhook.changed', 'user.reset_link_made', 'model.connected', 'model.changed')
                ORDER BY sequence
                """, [user, since, "user \(user)", "user \(user) %"])
            // The detail is "invitation 7 manager" on creation and "invitation 7" on acceptance.
            let invitations = Set(
                grants.filter { $0.action == "invitation.made" }
                    .map { $0.detail.split(separator: " ").prefix(2).joined(separator: " ") })
            let accepted = try db.auditEvents("action = 'invitation.accepted' AND at >= $1", [since])
                .filter { invitations.contains($0.detail) }
            return (grants + accepted).sorted { $0.sequence < $1.sequence }
        }
    }

    /// Revokes a user's password, sessions, tokens, connected identities and invitations.
    ///
    /// - Throws: `.conflict` for the last admin who can log in.
    package func disable(_ user: UserID, at: Timestamp) async throws(StoreError) {
        try await revoke { (db) throws(StoreError) in
            try db.requireAdmin(besides: user)
            try db.revokeAccess(of: user)
            try db.recordRevocations([db.revocation(.access, of: user)], at: at)
            db.audit("user.disabled", "user \(user)", by: nil, at: at)
        }
    }
}

extension AccessChanging {
    /// Checks that an admin can still log in if `user` loses access.
    ///
    /// - Throws: `.conflict` if `user` is the last such admin.
    func requireAdmin(besides user: UserID) throws(StoreError) {
        // Lock all admins, or two concurrent calls could disable the last two.
        let admins = try all("SELECT id FROM account WHERE role = 'admin' ORDER BY id \(dialect.forUpdate)")
        guard try admins.decodeAll(UserID.self).contains(user) else { return }
        let hasOtherAdmin = try exists(
            "SELECT 1 FROM account a WHERE a.role = 'admin' AND a.id <> $1 AND \(User.canLogIn) LIMIT 1", user)
        guard hasOtherAdmin else {
            throw StoreError(
                .conflict,
                "No other admin can log in; create one first, or unlock one with quorum user reset --user NAME.")
        }
    }

    /// Revokes the user's password, all other credentials and their invitations.
    func revokeAccess(of user: UserID) throws(StoreError) {
        try run("UPDATE account SET password_hash = $2 WHERE id = $1", user, AccountStore.noPassword)
        try deleteCredentials(of: user)
    }

    /// Describes a revocation of the user's access, to be replayed if an older backup is restored.
    func revocation(_ kind: Revocation.Kind, of user: UserID) throws(StoreError) -> Revocation {
        Revocation(
            kind, user, createdAt: try one("SELECT created_at FROM account WHERE id = $1", user).decode(Timestamp.self))
    }
}

extension User {
    /// SQL condition: `account a` has a password or a connected identity.
    static var canLogIn: String {
        """
        (a.password_hash NOT IN ('', '\(AccountStore.noPassword)') \
        OR EXISTS (SELECT 1 FROM identity i WHERE i.account = a.id))
        """
    }
}
