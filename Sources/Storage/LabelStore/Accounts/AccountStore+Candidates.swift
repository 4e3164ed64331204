import QuorumCore
package import ServiceRecords

extension AccountStore {
    /// Returns the users whom the actor could add to a project, sorted by name.
    ///
    /// - Parameter text: Part of the name, in any case.
    package func candidates(
        for project: ProjectID, matching text: String, knownTo actor: User, limit: Int
    ) async throws(StoreError) -> [User] {
        try await readAll(
            """
            SELECT \(User.columns) FROM account a
            WHERE \(User.isKnown) AND \(User.canLogIn) AND a.name_key LIKE $3 ESCAPE '\\'
                AND NOT EXISTS (SELECT 1 FROM membership m WHERE m.account = a.id AND m.project = $2)
            ORDER BY a.name_key LIMIT $4
            """, actor.id, project, text.lowercased().containmentPattern, limit)
    }
}

extension User {
    /// SQL condition: user `$1` may know of `account a`. Admins know everybody, and others know the members of the
    /// projects whose people they manage, unless those are deleted.
    static var isKnown: String {
        let managers = ProjectRole.allCases.filter { $0.may(.people) }.map { "'\($0.rawValue)'" }
        return """
            (EXISTS (SELECT 1 FROM account actor WHERE actor.id = $1 AND actor.role = 'admin')
             OR EXISTS (SELECT 1 FROM membership theirs JOIN membership mine ON mine.project = theirs.project
                        JOIN project p ON p.id = mine.project
                        WHERE theirs.account = a.id AND mine.account = $1 AND p.deleted_at IS NULL
                            AND mine.role IN (\(managers.joined(separator: ", ")))))
            """
    }
}
