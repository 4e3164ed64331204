package import QuorumCore
package import ServiceRecords

extension AccountStore {
    /// Returns the user that an external identity is connected to, if any.
    package func user(with identity: ExternalIdentity) async throws(StoreError) -> User? {
        try await read { (db) throws(StoreError) in try db.user(with: identity) }
    }

    /// Returns a user's connected identities, oldest first.
    package func identities(of user: UserID) async throws(StoreError) -> [ConnectedIdentity] {
        try await read { (db) throws(StoreError) in try db.identities(of: user) }
    }

    /// Lets a user log in with an external identity. Does nothing if they are already connected.
    ///
    /// - Throws: `.conflict` if the identity is connected to another account.
    package func connect(_ identity: ExternalIdentity, to user: UserID, at: Timestamp) async throws(StoreError) {
        try await write { (db) throws(StoreError) in
            if let owner = try db.user(with: identity) {
                guard owner.id == user else {
                    throw StoreError(
                        .conflict, "This identity is already connected to another account; disconnect it there first.")
                }
                return
            }
            try db.insert(identity, of: user, at: at)
        }
    }

    /// - Throws: `.notFound` if the identity is not the user's, or `.conflict` if it is their only way to log in.
    package func disconnect(
        _ identity: ConnectedIdentityID, from user: UserID, at: Timestamp
    ) async throws(StoreError) {
        try await revoke { (db) throws(StoreError) in
            // Lock the account, or two concurrent calls could remove the last two identities.
            _ = try db.one("SELECT id FROM account WHERE id = $1 \(db.dialect.forUpdate)", user)
            let row = try db.one(
                "DELETE FROM identity WHERE id = $1 AND account = $2 RETURNING connected_at", identity, user,
                or: StoreError(.notFound, "Your account has no identity \(identity)."))
            try db.recordRevocations([Revocation(.identity, identity, createdAt: row.decode(Timestamp.self))], at: at)
            guard try db.exists("SELECT 1 FROM account a WHERE a.id = $1 AND \(User.canLogIn)", user) else {
                throw StoreError(
                    .conflict,
                    "You have no password, so this is your only way to log in; connect another identity first.")
            }
            db.audit("identity.disconnected", "user \(user)", detail: "identity \(identity)", by: user, at: at)
        }
    }

    /// Returns the account for an external identity, creating one without memberships if needed.
    ///
    /// - Parameter name: The preferred user name. A number is appended if it is taken.
    package func signUp(
        _ identity: ExternalIdentity, named name: String, at: Timestamp
    ) async throws(StoreError) -> User {
        try await write { (db) throws(StoreError) in
            if let user = try db.user(with: identity) { return user }
            return try db.insertUser(with: identity, named: name, at: at)
        }
    }

    /// Accepts an invitation with an external identity, creating an account if needed.
    ///
    /// - Parameter name: The preferred name for a new account. A number is appended if it is taken.
    /// - Throws: `.notFound` if the invitation is no longer valid, or `.conflict` if the user is already a member.
    package func accept(
        tokenHash: String, as identity: ExternalIdentity, named name: String, at: Timestamp
    ) async throws(StoreError) -> (user: User, project: ProjectID) {
        try await write { (db) throws(StoreError) in
            let redeemed = try db.redeemInvitation(tokenHash: tokenHash, at: at)
            if let user = try db.user(with: identity) {
                try db.accept(redeemed, by: user.id, at: at)
                return (user, redeemed.invitation.project)
            }
            let user = try db.insertUser(with: identity, named: name, at: at)
            try db.join(user.id, by: redeemed, at: at)
            return (user, redeemed.invitation.project)
        }
    }
}

extension AccountStore.Transaction {
    func identities(of user: UserID) throws(StoreError) -> [ConnectedIdentity] {
        try fetchAll("SELECT \(ConnectedIdentity.columns) FROM identity WHERE account = $1 ORDER BY id", user)
    }

    fileprivate func user(with identity: ExternalIdentity) throws(StoreError) -> User? {
        try fetchFirst(
            """
            SELECT \(User.columns) FROM identity i JOIN account a ON a.id = i.account
            WHERE i.issuer = $1 AND i.subject = $2
            """, identity.issuer, identity.subject)
    }

    fileprivate func insertUser(
        with identity: ExternalIdentity, named name: String, at: Timestamp
    ) throws(StoreError) -> User {
        let user = try insertUser(
            name: availableName(like: name), passwordHash: AccountStore.noPassword, role: .member, by: nil, at: at)
        try insert(identity, of: user.id, at: at)
        return user
    }

    fileprivate func insert(_ identity: ExternalIdentity, of user: UserID, at: Timestamp) throws(StoreError) {
        let id: ConnectedIdentityID = try fetchOne(
            "INSERT INTO identity (account, issuer, subject, connected_at) VALUES ($1, $2, $3, $4) RETURNING id",
            user, identity.issuer, identity.subject, at)
        audit("identity.connected", "user \(user)", detail: "identity \(id)", by: user, at: at)
    }

    /// Returns `name` if it is available, otherwise the first available of "name 2", "name 3" and so on.
    ///
    /// - Complexity: One index lookup per candidate.
    private func availableName(like name: String) throws(StoreError) -> String {
        var candidate = name
        var number = 1
        while try exists("SELECT 1 FROM account WHERE name_key = $1", candidate.lowercased()) {
            number += 1
            candidate = "\(name) \(number)"
        }
        return candidate
    }
}

extension ConnectedIdentity: RowRecord {
    /// Columns of `identity`.
    static let columns: ColumnList = "id, issuer, connected_at"

    init(row: inout Row) throws(StoreError) {
        try self.init(id: row.next(), issuer: row.next(), connectedAt: row.next())
    }
}
