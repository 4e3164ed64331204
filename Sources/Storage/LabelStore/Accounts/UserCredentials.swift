import QuorumCore
package import ServiceRecords

/// A user's credentials other than the password, and the invitations that they issued.
package struct UserCredentials: Sendable {
    package let sessions: Int
    package let tokens: [APIToken]
    package let identities: [ConnectedIdentity]
    /// Pending invitations only.
    package let invitations: [Invitation]

    /// A summary for the audit log, with IDs but no names.
    var auditDetail: String {
        let lists = [
            ("tokens", tokens.map(\.id.description)), ("identities", identities.map(\.id.description)),
            ("invitations", invitations.map(\.id.description)),
        ]
        return lists.filter { _, ids in !ids.isEmpty }.map { kind, ids in "\(kind) \(ids.joined(separator: " "))" }
            .joined(separator: ", ")
    }
}

extension AccountStore.Transaction {
    func credentials(of user: UserID, at: Timestamp) throws(StoreError) -> UserCredentials {
        let invitations: [Invitation] = try fetchAll(
            """
            SELECT \(Invitation.columns) FROM invitation i WHERE i.created_by = $1 AND i.expires_at > $2 ORDER BY i.id
            """, user, at)
        return UserCredentials(
            sessions: try one("SELECT COUNT(*) FROM session WHERE account = $1 AND expires_at > $2", user, at).decode(
                Int.self),
            tokens: try tokens(of: user), identities: try identities(of: user), invitations: invitations)
    }
}

extension AccessChanging {
    func deleteCredentials(of user: UserID) throws(StoreError) {
        for table in ["session", "api_token", "identity", "join_request"] {
            try run("DELETE FROM \(table) WHERE account = $1", user)
        }
        try run("DELETE FROM invitation WHERE created_by = $1", user)
        try run("DELETE FROM reset_link WHERE account = $1 OR created_by = $1", user)
    }
}
