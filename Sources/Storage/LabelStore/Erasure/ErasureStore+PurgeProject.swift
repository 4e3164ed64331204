package import QuorumCore
package import ServiceRecords

/// The number of chunks, or of other rows, that are deleted per transaction.
private let batchSize = 2000
private let sourceBatchSize = 200

extension ErasureStore {
    /// Ends a deleted project's grace period. `purgeDeletedProjects` then erases it.
    ///
    /// - Parameter owner: nil for the service.
    package func beginPurge(of id: ProjectID, by owner: UserID?, at: Timestamp) async throws(StoreError) {
        try await revoke { (db) throws(StoreError) in
            _ = try db.lockDeletedProject(id)
            try db.beginPurge(of: id, at: at)
            try db.record(.purged, of: id, by: owner, at: at)
        }
    }

    /// Erases the deleted projects whose grace period has ended, in batches. An interrupted purge continues with the
    /// next call. Files are only scheduled for deletion; see `erasedFiles(limit:)`.
    ///
    /// What remains of a project is its row without name and guidelines, and the counts of its erasures.
    ///
    /// - Returns: The number of purged projects.
    package func purgeDeletedProjects(at: Timestamp) async throws(StoreError) -> Int {
        for project in try await deletedProjects() where project.restorableUntil <= at {
            do throws(StoreError) {
                try await beginPurge(of: project.id, by: nil, at: at)
            } catch {
                // Another process has begun the purge, or an owner has just restored the project.
                guard error.code == .notFound else { throw error }
            }
        }
        let projects: [ProjectID] = try await readAll("SELECT id FROM project WHERE purge_stage = 'begun' ORDER BY id")
        for project in projects { try await purge(project, at: at) }
        return projects.count
    }

    private func purge(_ project: ProjectID, at: Timestamp) async throws(StoreError) {
        try await erase(from: project) { (db, erasure) throws(StoreError) in
            try db.purgeChunks(of: project, erasure: erasure, at: at)
        }
        try await erase(from: project) { (db, _) throws(StoreError) in
            try db.purgeSources(of: project, at: at)
        }
        // Following the foreign keys covers every other table, including those that later migrations add.
        let dependents = try await read { (db) throws(StoreError) in
            try db.foreignKeys().dependents(of: "project", where: "id = $1", except: ["erasure"])
        }
        for (table, condition) in dependents {
            try await erase(from: project) { (db, _) throws(StoreError) in
                let rowID = db.dialect.rowID
                return try db.run(
                    """
                    DELETE FROM \(table) WHERE \(rowID) IN (
                        SELECT \(rowID) FROM \(table) WHERE \(condition) LIMIT \(batchSize))
                    """, project)
            }
        }
        guard !Task.isCancelled else { return }
        try await write { (db) throws(StoreError) in
            // Once more, for what requests that were under way have written since the purge began.
            try db.applyRules(of: .project, to: project, at: at)
            try db.run("UPDATE project SET purge_stage = 'done' WHERE id = $1", project)
        }
    }

    /// Calls `batch` in one transaction after another, until it deletes nothing or the task is cancelled.
    private func erase(
        from project: ProjectID, _ batch: @escaping @Sendable (Transaction, _ erasure: Int64) throws(StoreError) -> Int
    ) async throws(StoreError) {
        while !Task.isCancelled {
            let deleted = try await write(operation: "purge") { (db) throws(StoreError) in
                try db.lockProject(project)
                return try batch(db, db.lastErasure(in: project))
            }
            if deleted == 0 { return }
        }
    }
}

extension ErasureStore.Transaction {
    /// Makes a deleted project unrestorable, and adds the erasure under which its data is removed.
    func beginPurge(of id: ProjectID, at: Timestamp) throws(StoreError) {
        try run("UPDATE project SET purge_stage = 'begun' WHERE id = $1", id)
        try run("INSERT INTO erasure (project, kind, created_at) VALUES ($1, 'source', $2)", id, at)
        try applyRules(of: .project, to: id, at: at)
        try removeModels(where: "j.project = $1", id, at: at)
        try cancelCaptionJobs(where: "project = $1", id, at: at)
        try releaseRecordings(where: "job IN (SELECT id FROM job WHERE project = $1 AND kind = 'caption')", id)
        for row in try all("SELECT digest FROM version WHERE project = $1 AND unfinished = 0", id) {
            try scheduleDeletion(of: .result(row.decode()))
        }
    }

    fileprivate func purgeChunks(of project: ProjectID, erasure: Int64, at: Timestamp) throws(StoreError) -> Int {
        let marked = try run(
            """
            UPDATE chunk SET erasure = $2 WHERE id IN (
                SELECT c.id FROM source s JOIN chunk c ON c.source = s.id WHERE s.project = $1 LIMIT \(batchSize))
            """, project, erasure)
        try removeMarkedChunks(of: erasure, at: at)
        return marked
    }

    fileprivate func purgeSources(of project: ProjectID, at: Timestamp) throws(StoreError) -> Int {
        let sources: [SourceID] = try fetchAll(
            "SELECT id FROM source WHERE project = $1 LIMIT \(sourceBatchSize)", project)
        for source in sources { try removeSource(source, at: at) }
        return sources.count
    }
}
