package import QuorumCore
package import ServiceRecords

/// The object that a request accesses. It determines which project's roles apply.
package enum ProtectedObject: Sendable, Hashable {
    case project(ProjectID)
    case task(TaskID)
    case assignment(AssignmentID)
    case adjudication(AdjudicationID)
}

/// A session or API token, identified by the hash of its secret.
package enum Credential: Sendable, Hashable {
    case session(hash: String)
    case token(hash: String)
}

/// An authenticated user and their role in the requested project.
package struct Authorization: Sendable {
    package let user: User
    /// The API token's scopes, or nil for a session, which has all of the user's permissions.
    package let scopes: Set<TokenScope>?
    /// The project that the API token is restricted to, if any.
    package let tokenProject: ProjectID?
    /// nil if the request does not involve a project.
    package let membership: (project: ProjectID, role: ProjectRole)?
    /// When the requested project was archived, or nil if it is active.
    package var archivedAt: Timestamp?
}

extension AccountStore {
    /// Looks up a credential's user and their role in the project of `object`. Admins are owners of every project.
    ///
    /// - Returns: nil if the credential is unknown or expired.
    /// - Throws: `.notFound` if the object does not exist, the user is not a member of its project, or the token is
    ///   restricted to another project. The three cases are deliberately indistinguishable. The objects of a deleted
    ///   project do not exist.
    /// - Complexity: Two statements in one transaction.
    package func authorization(
        of credential: Credential, to object: ProtectedObject?, at: Timestamp
    ) async throws(StoreError) -> Authorization? {
        try await lookUp { (db) throws(StoreError) in
            guard let (user, scopes, tokenProject) = try db.owner(of: credential, at: at) else { return nil }
            guard let object else {
                return Authorization(user: user, scopes: scopes, tokenProject: tokenProject, membership: nil)
            }
            let (lookup, id) = object.projectLookup
            let row = try db.one(
                """
                SELECT o.project, m.role, p.archived_at FROM (\(lookup)) o
                JOIN project p ON p.id = o.project AND p.deleted_at IS NULL
                LEFT JOIN membership m ON m.account = $2 AND m.project = o.project
                """, id, user.id, or: object.notFoundError)
            let (project, memberRole, archivedAt) = try row.decode(ProjectID.self, ProjectRole?.self, Timestamp?.self)
            let isTokenAllowed = tokenProject == nil || tokenProject == project
            let effectiveRole: ProjectRole? = user.role == .admin ? .owner : memberRole
            guard isTokenAllowed, let role = effectiveRole else {
                throw object.notFoundError
            }
            return Authorization(
                user: user, scopes: scopes, tokenProject: tokenProject, membership: (project, role),
                archivedAt: archivedAt)
        }
    }
}

extension ProtectedObject {
    /// A query for the object's `project`, and its argument `$1`.
    fileprivate var projectLookup: (sql: String, id: any SQLConvertible) {
        switch self {
        case .project(let id): ("SELECT id AS project FROM project WHERE id = $1", id)
        case .task(let id): ("SELECT project FROM task WHERE id = $1", id)
        case .assignment(let id): ("SELECT project FROM assignment WHERE id = $1", id)
        case .adjudication(let id):
            ("SELECT t.project AS project FROM adjudication d JOIN task t ON t.id = d.task WHERE d.id = $1", id)
        }
    }

    fileprivate var notFoundError: StoreError {
        switch self {
        case .project(let id): StoreError(.notFound, "There is no project \(id).")
        case .task(let id): StoreError(.notFound, "There is no task \(id).")
        case .assignment(let id): StoreError(.notFound, "There is no assignment \(id).")
        case .adjudication(let id): StoreError(.notFound, "There is no adjudication \(id).")
        }
    }
}

extension AccountStore.Transaction {
    fileprivate func owner(
        of credential: Credential, at: Timestamp
    ) throws(StoreError) -> (User, scopes: Set<TokenScope>?, onlyProject: ProjectID?)? {
        switch credential {
        case .session(let hash):
            let user: User? = try fetchFirst(
                """
                SELECT \(User.columns) FROM session s JOIN account a ON a.id = s.account
                WHERE s.token_hash = $1 AND s.expires_at > $2
                """, hash, at)
            return user.map { ($0, nil, nil) }
        case .token(let hash):
            let row = try first(
                """
                SELECT \(User.columns), s.scopes, s.project FROM api_token s JOIN account a ON a.id = s.account
                WHERE s.token_hash = $1 AND s.expires_at > $2
                """, hash, at)
            guard let (user, scopes, project) = try row?.decode(User.self, String.self, ProjectID?.self) else {
                return nil
            }
            return (user, APIToken.scopes(scopes), project)
        }
    }
}
