package import QuorumCore
package import ServiceRecords

/// An invitation that can still be accepted.
package struct PendingInvitation: Sendable {
    package let invitation: Invitation
    /// The name of the person that it is for, if the inviter gave one.
    package let invitee: String?
    /// How many more people can use a team link. nil for an invitation of one person, who needs no approval.
    package let usesLeft: Int?

    package init(_ invitation: Invitation, invitee: String?, usesLeft: Int?) {
        self.invitation = invitation
        self.invitee = invitee
        self.usesLeft = usesLeft
    }
}

extension AccountStore {
    /// Creates an invitation to a project. Only the token's hash is stored.
    ///
    /// - Parameters:
    ///   - invitee: The name of the person that it is for. It is kept only as long as the invitation.
    ///   - uses: Makes it a team link for this many people.
    package func invite(
        to project: ProjectID, as role: ProjectRole, invitee: String? = nil, uses: Int? = nil, tokenHash: String,
        expiresAt: Timestamp, by actor: UserID, at: Timestamp
    ) async throws(StoreError) -> Invitation {
        try await write { (db) throws(StoreError) in
            try db.run("DELETE FROM invitation WHERE expires_at <= $1", at)
            let id: InvitationID = try db.fetchOne(
                """
                INSERT INTO invitation (token_hash, project, role, created_by, created_at, expires_at, invitee, uses_left)
                VALUES ($1, $2, $3, $4, $5, $6, $7, $8) RETURNING id
                """, tokenHash, project, role.rawValue, actor, at, expiresAt, invitee, uses)
            db.audit("invitation.made", "project \(project)", detail: "invitation \(id) \(role)", by: actor, at: at)
            return Invitation(
                id: id, project: project, role: role, createdBy: actor, createdAt: at, expiresAt: expiresAt)
        }
    }

    /// Returns the pending invitations, oldest first.
    package func invitations(to project: ProjectID, at: Timestamp) async throws(StoreError) -> [PendingInvitation] {
        try await readAll(
            """
            SELECT \(PendingInvitation.columns) FROM invitation i
            WHERE i.project = $1 AND i.expires_at > $2 ORDER BY i.id
            """, project, at)
    }

    /// Returns the invitation for a token, with the project's name.
    ///
    /// - Throws: `.notFound` if it is unknown, used, revoked or expired.
    package func invitation(
        tokenHash: String, at: Timestamp
    ) async throws(StoreError) -> (pending: PendingInvitation, project: String) {
        try await read { (db) throws(StoreError) in
            let pending = try db.invitation(tokenHash: tokenHash, at: at)
            return (pending, try db.project(pending.invitation.project).name)
        }
    }

    package func revokeInvitation(
        _ id: InvitationID, to project: ProjectID, manageableRoles: [ProjectRole], by actor: UserID, at: Timestamp
    ) async throws(StoreError) {
        try await revoke { (db) throws(StoreError) in
            let role: ProjectRole = try db.fetchOne(
                "SELECT role FROM invitation WHERE id = $1 AND project = $2", id, project,
                or: StoreError(.notFound, "The project has no invitation \(id)."))
            guard manageableRoles.contains(role) else {
                throw StoreError(.forbidden, "Only an owner may revoke an invitation with the role \(role).")
            }
            try db.remove(id, at: at)
            db.audit("invitation.revoked", "project \(project)", detail: "invitation \(id)", by: actor, at: at)
        }
    }

    /// Redeems an invitation for an existing user.
    ///
    /// - Throws: `.notFound` if it is no longer valid, or `.conflict` if the user is already a member.
    package func accept(tokenHash: String, by user: UserID, at: Timestamp) async throws(StoreError) -> ProjectID {
        try await write { (db) throws(StoreError) in
            let redeemed = try db.redeemInvitation(tokenHash: tokenHash, at: at)
            try db.accept(redeemed, by: user, at: at)
            return redeemed.invitation.project
        }
    }

    /// Redeems an invitation by creating a new account.
    ///
    /// - Throws: `.notFound` if it is no longer valid, or `.conflict` if the name is taken.
    package func accept(
        tokenHash: String, asNew name: String, passwordHash: String, at: Timestamp
    ) async throws(StoreError) -> (user: User, project: ProjectID) {
        try await write { (db) throws(StoreError) in
            let redeemed = try db.redeemInvitation(tokenHash: tokenHash, at: at)
            let user = try db.insertUser(name: name, passwordHash: passwordHash, role: .member, by: nil, at: at)
            try db.join(user.id, by: redeemed, at: at)
            return (user, redeemed.invitation.project)
        }
    }
}

extension AccountStore.Transaction {
    fileprivate func invitation(tokenHash: String, at: Timestamp) throws(StoreError) -> PendingInvitation {
        try fetchOne(
            """
            SELECT \(PendingInvitation.columns) FROM invitation i JOIN project p ON p.id = i.project
            WHERE i.token_hash = $1 AND i.expires_at > $2 AND p.deleted_at IS NULL
            """, tokenHash, at,
            or: StoreError(.notFound, "This invitation has been used or revoked, or has expired; ask for a new one."))
    }

    /// Adds an existing user to the project of a redeemed invitation.
    func accept(_ redeemed: PendingInvitation, by user: UserID, at: Timestamp) throws(StoreError) {
        guard try role(of: user, in: redeemed.invitation.project) == nil else {
            throw StoreError(
                .conflict, "You are already a member of this project; someone else can still use the link.")
        }
        try join(user, by: redeemed, at: at)
    }

    /// Adds a member, or with a team link a request to become one. The log names the invitation, so that the inviter
    /// can be traced.
    func join(_ user: UserID, by redeemed: PendingInvitation, at: Timestamp) throws(StoreError) {
        let invitation = redeemed.invitation
        if redeemed.usesLeft == nil {
            try addMember(user, to: invitation.project, as: invitation.role, by: user, at: at)
        } else {
            try addJoinRequest(of: user, to: invitation.project, at: at)
        }
        audit(
            "invitation.accepted", "project \(invitation.project)", detail: "invitation \(invitation.id)", by: user,
            at: at)
    }

    /// Deletes an invitation and records a revocation, so that restoring a backup cannot make it valid again.
    ///
    /// - Returns: Whether it existed.
    @discardableResult
    func remove(_ invitation: InvitationID, at: Timestamp) throws(StoreError) -> Bool {
        let row = try first("DELETE FROM invitation WHERE id = $1 RETURNING created_at, expires_at", invitation)
        guard let (createdAt, expiresAt) = try row?.decode(Timestamp.self, Timestamp.self) else { return false }
        try recordRevocations([Revocation(.invitation, invitation, createdAt: createdAt)], until: expiresAt, at: at)
        return true
    }

    /// Takes one use of an invitation. If several requests compete for the last, only one succeeds.
    func redeemInvitation(tokenHash: String, at: Timestamp) throws(StoreError) -> PendingInvitation {
        let pending = try invitation(tokenHash: tokenHash, at: at)
        let id = pending.invitation.id
        if try run("UPDATE invitation SET uses_left = uses_left - 1 WHERE id = $1 AND uses_left > 1", id) == 1 {
            return pending
        }
        guard try remove(id, at: at) else {
            throw StoreError(.notFound, "Someone else has just used this invitation; ask for a new one.")
        }
        return pending
    }
}

extension PendingInvitation: RowRecord {
    /// Columns of `invitation i`.
    static let columns: ColumnList = "\(Invitation.columns), i.invitee, i.uses_left"

    init(row: inout Row) throws(StoreError) {
        try self.init(row.next(), invitee: row.next(), usesLeft: row.next())
    }
}

extension Invitation: RowRecord {
    /// Columns of `invitation i`.
    static let columns: ColumnList = "i.id, i.project, i.role, i.created_by, i.created_at, i.expires_at"

    init(row: inout Row) throws(StoreError) {
        try self.init(
            id: row.next(), project: row.next(), role: row.next(), createdBy: row.next(), createdAt: row.next(),
            expiresAt: row.next())
    }
}
