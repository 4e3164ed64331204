package import QuorumCore
package import ServiceRecords

/// A member who may answer tasks, with the skills that allocations can ask for.
package struct SkilledMember: Sendable {
    package let id: UserID
    package let name: String
    /// In alphabetical order.
    package let skills: [String]
}

extension LabelingStore {
    /// Returns the members who may answer tasks, sorted by name.
    package func skilledMembers(of project: ProjectID) async throws(StoreError) -> [SkilledMember] {
        try await read { (db) throws(StoreError) in
            let skills: [UserID: [String]] = try db.all(
                "SELECT account, skill FROM member_skill WHERE project = $1", project
            ).decodeGroups()
            return try db.all(
                """
                SELECT a.id, a.name FROM membership m JOIN account a ON a.id = m.account
                WHERE m.project = $1 AND m.role <> 'viewer' ORDER BY a.name_key
                """, project
            ).decodeAll { (row) throws(StoreError) in
                let id: UserID = try row.next()
                return SkilledMember(id: id, name: try row.next(), skills: skills[id]?.sorted() ?? [])
            }
        }
    }

    /// Replaces a member's skills.
    ///
    /// - Throws: `.notFound` if the user is not a member.
    package func setSkills(
        _ skills: Set<String>, of member: UserID, in project: ProjectID, by manager: UserID, at: Timestamp
    ) async throws(StoreError) {
        try await write { (db) throws(StoreError) in
            guard try db.role(of: member, in: project) != nil else {
                throw StoreError(.notFound, "The project has no member \(member).")
            }
            try db.run("DELETE FROM member_skill WHERE project = $1 AND account = $2", project, member)
            try db.insert(
                skills.map { [project.sql, member.sql, $0.sql] }, into: "member_skill", ["project", "account", "skill"])
            // The skills stay out of the log, because languages say something about a person and the log is kept.
            db.audit("member.skills_changed", "project \(project)", detail: "user \(member)", by: manager, at: at)
        }
    }
}
