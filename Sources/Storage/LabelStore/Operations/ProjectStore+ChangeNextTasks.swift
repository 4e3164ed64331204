internal import QuorumCore
internal import ServiceRecords

private let batchSize = ProjectOperation.batchSize(usually: 256)

extension ProjectStore {
    /// Runs one step of an operation that visits all of a project's tasks, in the order of their IDs.
    func changeNextTasks(
        of operation: ProjectOperation,
        _ change: @escaping @Sendable (Transaction, Project, [TaskID]) throws(StoreError) -> Void
    ) async throws(StoreError) {
        try await writeUnmarked { (db) throws(StoreError) in
            let project = try db.lockProjectSettings(operation.project)
            try db.step(operation) { () throws(StoreError) in
                let after: TaskID = try db.fetchOne("SELECT last_task FROM operation WHERE id = $1", operation.id)
                let ids = try db.taskIDs(in: project.id, after: after, limit: batchSize)
                try change(db, project, ids)
                guard let last = ids.last, ids.count == batchSize else { return false }
                try db.run("UPDATE operation SET last_task = $2 WHERE id = $1", operation.id, last)
                return true
            }
        }
    }
}
