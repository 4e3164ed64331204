package import QuorumCore
package import ServiceRecords

extension AccountStore {
    /// Creates an API token. Only its hash is stored.
    ///
    /// - Parameters:
    ///   - project: The project to restrict the token to, or nil for all.
    ///   - actor: nil for the operator on the command line.
    package func createToken(
        named name: String, scopes: Set<TokenScope>, in project: ProjectID? = nil, tokenHash: String,
        expiresAt: Timestamp, for user: UserID, by actor: UserID?, at: Timestamp
    ) async throws(StoreError) -> APIToken {
        try await write { (db) throws(StoreError) in
            let scopeNames = APIToken.text(scopes)
            let id: APITokenID = try db.fetchOne(
                """
                INSERT INTO api_token (token_hash, account, name, scopes, project, created_at, expires_at)
                VALUES ($1, $2, $3, $4, $5, $6, $7) RETURNING id
                """, tokenHash, user, name, scopeNames, project, at, expiresAt)
            let restriction = project.map { ", project \($0)" } ?? ""
            let owner = actor == nil ? ", for user \(user)" : ""
            db.audit("token.made", "token \(id)", detail: scopeNames + restriction + owner, by: actor, at: at)
            return APIToken(id: id, name: name, scopes: scopes, project: project, createdAt: at, expiresAt: expiresAt)
        }
    }

    /// Returns a user's tokens, newest first. Expired tokens are listed until they are revoked.
    package func tokens(of user: UserID) async throws(StoreError) -> [APIToken] {
        try await read { (db) throws(StoreError) in try db.tokens(of: user) }
    }

    /// - Parameters:
    ///   - user: The required owner, or nil to revoke any user's token.
    ///   - actor: nil for the operator on the command line.
    package func revokeToken(
        _ id: APITokenID, of user: UserID?, by actor: UserID?, at: Timestamp
    ) async throws(StoreError) {
        try await revoke { (db) throws(StoreError) in
            let row = try db.one(
                """
                DELETE FROM api_token WHERE id = $1 AND account = COALESCE($2, account)
                RETURNING created_at, expires_at
                """, id, user,
                or: StoreError(.notFound, user == nil ? "There is no token \(id)." : "You have no token \(id)."))
            let (createdAt, expiresAt) = try row.decode(Timestamp.self, Timestamp.self)
            try db.recordRevocations([Revocation(.token, id, createdAt: createdAt)], until: expiresAt, at: at)
            db.audit("token.revoked", "token \(id)", by: actor, at: at)
        }
    }
}

extension AccountStore.Transaction {
    func tokens(of user: UserID) throws(StoreError) -> [APIToken] {
        try fetchAll("SELECT \(APIToken.columns) FROM api_token WHERE account = $1 ORDER BY id DESC", user)
    }
}

extension APIToken: RowRecord {
    /// Columns of `api_token`.
    static let columns: ColumnList = "id, name, scopes, project, created_at, expires_at"

    init(row: inout Row) throws(StoreError) {
        try self.init(
            id: row.next(), name: row.next(), scopes: Self.scopes(row.next()), project: row.next(),
            createdAt: row.next(), expiresAt: row.next())
    }
}

extension APIToken {
    /// The stored form of scopes: space-separated names in declaration order.
    fileprivate static func text(_ scopes: Set<TokenScope>) -> String {
        TokenScope.allCases.filter(scopes.contains).map(\.rawValue).joined(separator: " ")
    }

    static func scopes(_ text: String) -> Set<TokenScope> {
        Set(text.split(separator: " ").compactMap { TokenScope(rawValue: String($0)) })
    }
}
