package import QuorumCore
package import ServiceRecords

extension ProjectStore {
    /// Returns when a project was archived, or nil if it is active.
    ///
    /// - Throws: `.notFound` if it does not exist or is deleted.
    package func archivalTime(of project: ProjectID) async throws(StoreError) -> Timestamp? {
        try await read { (db) throws(StoreError) in try db.archivalTime(of: project) }
    }

    /// Returns when each archived project was archived.
    package func archivalTimes() async throws(StoreError) -> [ProjectID: Timestamp] {
        try await read { (db) throws(StoreError) in
            try db.fetchDictionary("SELECT id, archived_at FROM project WHERE archived_at IS NOT NULL")
        }
    }

    /// Returns the projects that are neither archived nor deleted.
    package func activeProjects() async throws(StoreError) -> [ProjectID] {
        try await readAll("SELECT id FROM project WHERE archived_at IS NULL AND deleted_at IS NULL ORDER BY id")
    }

    /// Makes a project read-only and ends its leases. Files that wait to be chunked stay queued until it is unarchived.
    ///
    /// - Returns: When it was archived, which is earlier than `at` if it already was.
    package func archive(_ project: ProjectID, by manager: UserID, at: Timestamp) async throws(StoreError) -> Timestamp
    {
        let archivedAt = try await write { (db) throws(StoreError) in
            try db.suspendJobs(of: project, where: "kind = 'chunk'")
            try db.lockProject(project)
            if let earlier = try db.archivalTime(of: project) { return earlier }
            try db.run("UPDATE project SET archived_at = $2 WHERE id = $1", project, at)
            db.audit("project.archived", "project \(project)", by: manager, at: at)
            return at
        }
        try await endLeases(in: project, at: at)
        return archivedAt
    }

    package func unarchive(_ project: ProjectID, by manager: UserID, at: Timestamp) async throws(StoreError) {
        try await write { (db) throws(StoreError) in
            try db.lockProject(project)
            guard try db.archivalTime(of: project) != nil else { return }
            try db.run("UPDATE project SET archived_at = NULL WHERE id = $1", project)
            db.audit("project.unarchived", "project \(project)", by: manager, at: at)
        }
    }
}

extension Store where Transaction: Leasing {
    /// Releases all of a project's leases, a few per transaction.
    func endLeases(in project: ProjectID, at: Timestamp) async throws(StoreError) {
        try await writeStatement(
            "UPDATE assignment SET expires_at = $2 WHERE project = $1 AND state = 'live'", project, at)
        var released: Int
        repeat {
            released = try await write { (db) throws(StoreError) in try db.expireLeases(in: project, at: at) }
        } while released > 0
    }
}

extension ProjectReading {
    /// Returns when a project was archived, or nil if it is active.
    ///
    /// - Throws: `.notFound` if it does not exist or is deleted.
    @discardableResult
    func archivalTime(of project: ProjectID) throws(StoreError) -> Timestamp? {
        try fetchOne(
            "SELECT archived_at FROM project WHERE id = $1 AND deleted_at IS NULL", project,
            or: StoreError(.notFound, "There is no project \(project)."))
    }

    /// Guards the writes that do not come through an authorized endpoint of the project, such as commands.
    ///
    /// - Throws: `.notFound` if the project is deleted, or `.conflict` if it is archived.
    func requireActive(_ project: ProjectID) throws(StoreError) {
        guard try archivalTime(of: project) == nil else { throw StoreError.archived }
    }

    /// Locks a project's row against changes and against `lockProjectSettings`.
    func lockProject(_ project: ProjectID) throws(StoreError) {
        _ = try first("SELECT 1 FROM project WHERE id = $1 \(dialect.forUpdate)", project)
    }
}

extension JobEnding {
    /// Returns running jobs to the queue, which makes their workers stop. Lock order: jobs before their project.
    ///
    /// - Parameter condition: A condition on `job`.
    func suspendJobs(of project: ProjectID, where condition: String = "1 = 1") throws(StoreError) {
        for row in try all(
            "SELECT id FROM job WHERE project = $1 AND state = 'running' AND \(condition) \(dialect.forUpdate)", project
        ) {
            try requeue(row.decode(), because: nil, due: Timestamp(milliseconds: 0))
        }
    }
}

extension StoreError {
    package static let archived = StoreError(
        .conflict, "This project is archived and cannot be changed; a manager can unarchive it in its settings.")
}
