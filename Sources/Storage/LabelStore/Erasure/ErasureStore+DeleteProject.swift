package import QuorumCore
package import ServiceRecords

/// A deleted project that can still be restored.
package struct DeletedProject: Sendable, Hashable {
    /// How long a deleted project can be restored.
    package static let gracePeriod: Duration = .seconds(30 * 86_400)

    package let id: ProjectID
    package let name: String
    package let deletedAt: Timestamp

    package var restorableUntil: Timestamp { deletedAt.advanced(by: Self.gracePeriod) }
}

extension DeletedProject: RowRecord {
    /// Columns of `project`.
    static let columns: ColumnList = "id, deleted_name, deleted_at"
    /// SQL condition on `project`.
    static let isRestorable = "deleted_at IS NOT NULL AND purge_stage IS NULL"

    init(row: inout Row) throws(StoreError) {
        try self.init(id: row.next(), name: row.next(), deletedAt: row.next())
    }
}

/// The steps of a project's deletion, as the revocation log records them.
enum DeletionStep: String {
    case deleted, restored, purged
}

extension ErasureStore {
    /// Returns the projects that can be restored, most recently deleted first.
    package func deletedProjects() async throws(StoreError) -> [DeletedProject] {
        try await readAll(
            """
            SELECT \(DeletedProject.columns) FROM project WHERE \(DeletedProject.isRestorable)
            ORDER BY deleted_at DESC, id DESC
            """)
    }

    /// Hides a project from everybody and frees its name. Its jobs and webhooks wait until it is restored.
    package func deleteProject(_ id: ProjectID, by owner: UserID, at: Timestamp) async throws(StoreError)
        -> DeletedProject
    {
        let deleted = try await revoke { (db) throws(StoreError) in
            try db.suspendJobs(of: id)
            guard try db.markDeleted(id, at: at) else { throw StoreError(.notFound, "There is no project \(id).") }
            try db.record(.deleted, of: id, by: owner, at: at)
            return try db.lockDeletedProject(id)
        }
        try await endLeases(in: id, at: at)
        return deleted
    }

    /// Brings a deleted project back as it was.
    ///
    /// - Parameter name: A new name, or nil for the one that it had.
    /// - Throws: `.conflict` if another project has that name.
    package func restoreProject(
        _ id: ProjectID, as name: String?, by owner: UserID, at: Timestamp
    ) async throws(StoreError) -> Project {
        try await revoke { (db) throws(StoreError) in
            let deleted = try db.lockDeletedProject(id)
            let name = name ?? deleted.name
            guard try !db.isProjectNameTaken(name) else {
                throw StoreError(
                    .conflict, "The name \"\(name)\" is taken; restore the project under another name.", field: "name")
            }
            try db.markRestored(id, as: name)
            try db.record(.restored, of: id, by: owner, at: at)
            return try db.project(id)
        }
    }
}

extension ErasureStore.Transaction {
    /// - Throws: `.notFound` unless the project is deleted and can be restored.
    func lockDeletedProject(_ id: ProjectID) throws(StoreError) -> DeletedProject {
        try fetchOne(
            """
            SELECT \(DeletedProject.columns) FROM project WHERE id = $1 AND \(DeletedProject.isRestorable)
            \(dialect.forUpdate)
            """, id, or: StoreError(.notFound, "There is no deleted project \(id)."))
    }

    /// Adds a step to the revocation log and the audit log.
    ///
    /// - Parameter actor: nil for the service.
    func record(_ step: DeletionStep, of id: ProjectID, by actor: UserID?, at: Timestamp) throws(StoreError) {
        let createdAt: Timestamp = try fetchOne("SELECT created_at FROM project WHERE id = $1", id)
        try recordRevocations([Revocation(.project, id, createdAt: createdAt, details: [step.rawValue])], at: at)
        audit("project.\(step.rawValue)", "project \(id)", by: actor, at: at)
    }

    /// Repeats a step on a database that was restored from a backup. A repeated deletion gets a new grace period.
    ///
    /// - Returns: Whether anything changed.
    func replayDeletionStep(_ revocation: Revocation, at: Timestamp) throws(StoreError) -> Bool {
        let id = ProjectID(revocation.id)
        guard let step = revocation.details.first.flatMap(DeletionStep.init),
            let row = try first(
                "SELECT deleted_name FROM project WHERE id = $1 AND created_at = $2 AND purge_stage IS NULL", id,
                revocation.createdAt)
        else { return false }
        switch step {
        case .deleted: return try markDeleted(id, at: at)
        case .restored:
            guard var name = try row.decode(String?.self) else { return false }
            // The log holds no names, so a name that was chosen on restoring is not known.
            while try isProjectNameTaken(name) { name += " (\(id))" }
            try markRestored(id, as: name)
        case .purged:
            try markDeleted(id, at: at)
            try beginPurge(of: id, at: at)
        }
        return true
    }

    /// - Returns: false if the project does not exist or is already deleted.
    @discardableResult
    fileprivate func markDeleted(_ id: ProjectID, at: Timestamp) throws(StoreError) -> Bool {
        // Valid names have no leading space, so the placeholder cannot clash with one.
        try run(
            "UPDATE project SET deleted_at = $2, deleted_name = name, name = $3 WHERE id = $1 AND deleted_at IS NULL",
            id, at, " deleted \(id)") == 1
    }

    fileprivate func markRestored(_ id: ProjectID, as name: String) throws(StoreError) {
        try run("UPDATE project SET deleted_at = NULL, deleted_name = NULL, name = $2 WHERE id = $1", id, name)
    }
}

extension ProjectReading {
    func isProjectNameTaken(_ name: String) throws(StoreError) -> Bool {
        try exists("SELECT 1 FROM project WHERE name = $1", name)
    }
}
