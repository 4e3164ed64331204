package import QuorumCore
package import ServiceRecords

extension AccountStore {
    /// Returns the project's members, sorted by name.
    package func members(of project: ProjectID) async throws(StoreError) -> [Membership] {
        try await readAll(
            """
            SELECT \(Membership.columns) FROM membership m JOIN account a ON a.id = m.account
            WHERE m.project = $1 ORDER BY a.name_key
            """, project)
    }

    /// - Throws: `.notFound` if the user is not a member.
    package func member(_ user: UserID, of project: ProjectID) async throws(StoreError) -> Membership {
        guard let member = try await members(of: project).first(where: { $0.user == user }) else {
            throw StoreError(.notFound, "The project has no member \(user).")
        }
        return member
    }

    /// Returns a user's role in each of their projects.
    package func memberships(of user: UserID) async throws(StoreError) -> [ProjectID: ProjectRole] {
        try await read { (db) throws(StoreError) in
            try db.fetchDictionary("SELECT project, role FROM membership WHERE account = $1", user)
        }
    }

    /// - Throws: `.notFound`, the same for a user whom the actor may not know of as for one who does not exist, or
    ///   `.conflict` if they are already a member.
    package func addMember(
        named name: String, to project: ProjectID, as role: ProjectRole, by actor: UserID, at: Timestamp
    ) async throws(StoreError) -> Membership {
        try await write { (db) throws(StoreError) in
            let row = try db.one(
                "SELECT a.id, a.name FROM account a WHERE a.name_key = $2 AND \(User.isKnown)", actor,
                name.lowercased(),
                or: StoreError(
                    .notFound, "There is no user named \"\(name)\" whom you can add; check the name, or invite them."))
            let (user, storedName) = try row.decode(UserID.self, String.self)
            guard try db.role(of: user, in: project) == nil else {
                throw StoreError(.conflict, "\"\(storedName)\" is already a member; change their role instead.")
            }
            try db.addMember(user, to: project, as: role, by: actor, at: at)
            return Membership(user: user, name: storedName, role: role, since: at)
        }
    }

    /// Changes a member's role.
    ///
    /// - Parameter manageableRoles: The roles that the actor may assign and revoke.
    /// - Throws: `.notFound` for a non-member, `.forbidden` if the current role is not in `manageableRoles`, or
    ///   `.stale` if it is no longer `member.role`.
    package func changeMember(
        _ member: Membership, of project: ProjectID, to role: ProjectRole, manageableRoles: [ProjectRole],
        by actor: UserID,
        at: Timestamp
    ) async throws(StoreError) {
        let user = member.user
        try await revoke { (db) throws(StoreError) in
            guard try db.requireManageable(user, of: project, manageableRoles) == member.role else {
                throw StoreError(.stale, "Someone else changed the role in the meantime; reload and try again.")
            }
            try db.run(
                "UPDATE membership SET role = $3 WHERE account = $1 AND project = $2", user, project, role.rawValue)
            try db.recordRevocations(
                [Revocation(.role, user, createdAt: member.since, details: ["\(project)", role.rawValue])], at: at)
            if !role.may(.label) { try db.endReservations(of: user, in: project, at: at) }
            db.audit("member.changed", "project \(project)", detail: "user \(user) \(role)", by: actor, at: at)
            if !role.may(.people) { try db.revokeInvitations(by: user, to: project, actor: actor, at: at) }
        }
    }

    /// Removes a member from a project. Their answers remain.
    package func removeMember(
        _ user: UserID, from project: ProjectID, manageableRoles: [ProjectRole], by actor: UserID, at: Timestamp
    ) async throws(StoreError) {
        try await revoke { (db) throws(StoreError) in
            try db.requireManageable(user, of: project, manageableRoles)
            let since: Timestamp = try db.fetchOne(
                "DELETE FROM membership WHERE account = $1 AND project = $2 RETURNING since", user, project)
            try db.recordRevocations([Revocation(.member, user, createdAt: since, details: ["\(project)"])], at: at)
            try db.endReservations(of: user, in: project, at: at)
            db.audit("member.removed", "project \(project)", detail: "user \(user)", by: actor, at: at)
            try db.revokeInvitations(by: user, to: project, actor: actor, at: at)
        }
    }
}

extension AccessChanging {
    /// Inserts a membership and logs it.
    func addMember(
        _ user: UserID, to project: ProjectID, as role: ProjectRole, by actor: UserID, at: Timestamp
    ) throws(StoreError) {
        try requireActive(project)
        try run(
            "INSERT INTO membership (account, project, role, since) VALUES ($1, $2, $3, $4)", user, project,
            role.rawValue, at)
        try run("DELETE FROM join_request WHERE project = $1 AND account = $2", project, user)
        audit("member.added", "project \(project)", detail: "user \(user) \(role)", by: actor, at: at)
    }
}

extension AccountStore.Transaction {
    /// Revokes the pending invitations of a user who may no longer invite. They could otherwise use one to regain
    /// access.
    fileprivate func revokeInvitations(
        by user: UserID, to project: ProjectID, actor: UserID, at: Timestamp
    ) throws(StoreError) {
        for row in try all("SELECT id FROM invitation WHERE project = $1 AND created_by = $2", project, user) {
            let id: InvitationID = try row.decode()
            try remove(id, at: at)
            audit("invitation.revoked", "project \(project)", detail: "invitation \(id)", by: actor, at: at)
        }
    }
}

extension ProjectReading {
    /// Returns the user's role, or nil for a non-member, and locks the membership until the transaction ends.
    func role(of user: UserID, in project: ProjectID) throws(StoreError) -> ProjectRole? {
        try fetchFirst(
            "SELECT role FROM membership WHERE account = $1 AND project = $2 \(dialect.forUpdate)", user, project)
    }

    /// Returns the member's role after checking that it is in `manageableRoles`.
    ///
    /// - Parameter verb: The attempted action, for the error message.
    @discardableResult
    func requireManageable(
        _ user: UserID, of project: ProjectID, _ manageableRoles: [ProjectRole], to verb: Message = "change"
    ) throws(StoreError) -> ProjectRole {
        guard let role = try role(of: user, in: project) else {
            throw StoreError(.notFound, "The project has no member \(user).")
        }
        guard manageableRoles.contains(role) else {
            throw StoreError(.forbidden, "Only an owner may \(verb) a member with the role \(role).")
        }
        return role
    }
}

extension Membership: RowRecord {
    /// Columns of `membership m` and `account a`.
    static let columns: ColumnList = "a.id, a.name, m.role, m.since"

    init(row: inout Row) throws(StoreError) {
        try self.init(user: row.next(), name: row.next(), role: row.next(), since: row.next())
    }
}
