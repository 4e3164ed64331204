package import QuorumCore
package import ServiceRecords

/// Somebody who has used a team link. Until they are approved they are no member, and know only the project's name.
package struct JoinRequest: Sendable {
    package let project: ProjectID
    package let projectName: String
    package let user: UserID
    package let userName: String
    package let createdAt: Timestamp
}

extension AccountStore {
    /// Returns who waits to join a project, oldest first.
    package func joinRequests(to project: ProjectID) async throws(StoreError) -> [JoinRequest] {
        try await readAll(JoinRequest.query(by: "project"), project)
    }

    /// Returns the projects that a user waits to join, oldest first.
    package func joinRequests(of user: UserID) async throws(StoreError) -> [JoinRequest] {
        try await readAll(JoinRequest.query(by: "account"), user)
    }

    /// Ends a request. If it is approved, its user becomes an annotator.
    ///
    /// - Throws: `.notFound` if the user is not waiting.
    package func decideJoinRequest(
        of user: UserID, to project: ProjectID, isApproved: Bool, by actor: UserID, at: Timestamp
    ) async throws(StoreError) {
        try await write { (db) throws(StoreError) in
            guard try db.run("DELETE FROM join_request WHERE project = $1 AND account = $2", project, user) == 1 else {
                throw StoreError(.notFound, "This person is not waiting to join; reload the list.")
            }
            if isApproved {
                try db.addMember(user, to: project, as: .annotator, by: actor, at: at)
            } else {
                db.audit("member.declined", "project \(project)", detail: "user \(user)", by: actor, at: at)
            }
        }
    }
}

extension AccountStore.Transaction {
    func addJoinRequest(of user: UserID, to project: ProjectID, at: Timestamp) throws(StoreError) {
        try requireActive(project)
        let added = try run(
            "INSERT INTO join_request (project, account, created_at) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING",
            project, user, at)
        guard added == 1 else { throw StoreError(.conflict, "You have already asked to join; wait for approval.") }
    }
}

extension JoinRequest: RowRecord {
    /// Columns of `join_request r`, `project p` and `account a`.
    static let columns: ColumnList = "p.id, p.name, a.id, a.name, r.created_at"

    init(row: inout Row) throws(StoreError) {
        try self.init(
            project: row.next(), projectName: row.next(), user: row.next(), userName: row.next(), createdAt: row.next())
    }

    fileprivate static func query(by column: String) -> String {
        """
        SELECT \(columns) FROM join_request r JOIN project p ON p.id = r.project JOIN account a ON a.id = r.account
        WHERE r.\(column) = $1 AND p.deleted_at IS NULL ORDER BY r.created_at, a.id, p.id
        """
    }
}
