package import QuorumCore

/// The result of erasing a user.
package struct UserErasure: Sendable, Hashable {
    package let user: UserID
    /// The number of audit events whose details named the user.
    package let events: Int
    /// The number of answers that remain under the user's ID.
    package let answers: Int
}

extension ErasureStore {
    /// Reports what erasing a user would delete and keep, without changing anything.
    ///
    /// - Throws: `.notFound` if there is no such user.
    package func previewErasure(ofUser name: String) async throws(StoreError) -> UserErasure {
        try await read { (db) throws(StoreError) in
            let user = try db.user(named: name)
            return UserErasure(
                user: user, events: try db.events(naming: user).count, answers: try db.answerCount(of: user))
        }
    }

    /// Erases a user's name, password, sessions, tokens, memberships, comments and pending invitations, and redacts their
    /// name in the audit log. Their answers remain under their ID because labels depend on them.
    ///
    /// The `user.erased` event lists the redacted events, so the audit log still verifies.
    ///
    /// - Throws: `.notFound` if there is no such user, or `.conflict` for the last admin who can log in.
    package func erase(userNamed name: String, at: Timestamp) async throws(StoreError) -> UserErasure {
        let erasure = try await revoke { (db) throws(StoreError) in
            if let enableSecureDelete = db.dialect.secureDelete { _ = try db.all(enableSecureDelete) }
            let user = try db.user(named: name)
            try db.requireAdmin(besides: user)
            try db.recordRevocations([db.revocation(.account, of: user)], at: at)
            return try db.erase(user, at: at)
        }
        // Erased data would otherwise linger in SQLite's write-ahead log.
        await database.engine.truncateLog()
        return erasure
    }
}

extension ErasureStore.Transaction {
    func erase(_ user: UserID, at: Timestamp) throws(StoreError) -> UserErasure {
        try detach(user, at: at)
        try run("DELETE FROM flag_comment WHERE author = $1", user)
        try run("UPDATE answer_return SET remark = '' WHERE annotator = $1 OR reviewer = $1", user)
        // The control character keeps the new `name_key` apart from real user names.
        try run(
            """
            UPDATE account SET name = $2, name_key = $4, password_hash = '', role = 'member', erased_at = $3
            WHERE id = $1
            """, user, "erased-\(user)", at, "\u{1}\(user)")
        let events = try events(naming: user)
        for event in events {
            try run("UPDATE audit_event SET detail = $2 WHERE sequence = $1", event.sequence, AuditEvent.erasedDetail)
        }
        audit(
            AuditEvent.userErased, "user \(user)", detail: events.map(\.erasureEntry).joined(separator: " "), by: nil,
            at: at)
        return UserErasure(user: user, events: events.count, answers: try answerCount(of: user))
    }

    /// Releases the user's leases and deletes their credentials, preferences, memberships and idempotency keys.
    fileprivate func detach(
        _ user: UserID, at: Timestamp
    ) throws(StoreError) {
        for row in try all("SELECT id FROM assignment WHERE annotator = $1 AND state = 'live'", user) {
            let locked = try lockAssignment(row.decode(), of: user)
            guard locked.state == .live else { continue }
            try set(locked.assignment.id, to: .expired)
            try releaseLease(locked.task, requeues: true, at: at)
        }
        try deleteCredentials(of: user)
        try run("DELETE FROM preference WHERE account = $1", user)
        try run("DELETE FROM membership WHERE account = $1", user)
        try run("DELETE FROM allocation_person WHERE account = $1", user)
        try run("DELETE FROM idempotency_key WHERE account = $1", user)
    }

    /// Returns the audit events that contain the user's name. Older releases wrote it into `user.created` events.
    fileprivate func events(naming user: UserID) throws(StoreError) -> [AuditEvent] {
        try auditEvents(
            "action = $1 AND subject = $2 AND detail NOT IN ('admin', 'member', $3) ORDER BY sequence",
            [AuditEvent.userCreated, "user \(user)", AuditEvent.erasedDetail])
    }

    fileprivate func user(named name: String) throws(StoreError) -> UserID {
        guard let row = try first("SELECT id FROM account WHERE name_key = $1", name.lowercased()) else {
            throw StoreError(.notFound, "There is no user named \"\(name)\".")
        }
        return try row.decode()
    }

    fileprivate func answerCount(of user: UserID) throws(StoreError) -> Int {
        try one("SELECT COUNT(*) FROM annotation WHERE annotator = $1", user).decode(Int.self)
    }
}
