package import QuorumCore

/// A task as a search lists it.
package struct FoundTask: Sendable {
    package let detail: TaskDetail
    /// The ID that the task had in its imported table.
    package let item: String?
    package let group: String?
    package let openFlags: Int
    /// Whether the reader has seen its answers before.
    package let isRevealed: Bool
}

extension ReviewStore {
    /// The tasks in the given order, without those that do not exist in the project.
    package func foundTasks(
        _ ids: [TaskID], in project: ProjectID, for reader: UserID
    ) async throws(StoreError) -> [FoundTask] {
        try await read { (db) throws(StoreError) in try db.foundTasks(ids, in: project, for: reader) }
    }
}

extension ReviewStore.Transaction {
    func foundTasks(_ ids: [TaskID], in project: ProjectID, for reader: UserID) throws(StoreError) -> [FoundTask] {
        let details = try details(of: ids)
        var found: [TaskID: FoundTask] = [:]
        // The unary plus makes SQLite look the tasks up by their IDs instead of reading the project's index.
        for row in try query(
            ids, after: [project, reader],
            {
                """
                SELECT t.id, t.item, \(TaskQuery.group),
                    (SELECT COUNT(*) FROM flag f WHERE f.task = t.id AND f.resolved_at IS NULL),
                    CASE WHEN \(LabelingTask.isRevealedToUser) THEN 1 ELSE 0 END
                FROM task t JOIN chunk c ON c.id = t.chunk JOIN source s ON s.id = c.source
                WHERE +t.project = $1 AND t.id IN \($0)
                """
            })
        {
            var row = row
            let id: TaskID = try row.next()
            guard let detail = details[id] else { continue }
            found[id] = try FoundTask(
                detail: detail, item: row.next(), group: row.next(), openFlags: row.next(), isRevealed: row.next())
        }
        return ids.compactMap { found[$0] }
    }

    private func details(of ids: [TaskID]) throws(StoreError) -> [TaskID: TaskDetail] {
        let batchSize = 64
        let condition = "t.id IN (\((1...batchSize).map { "$\($0)" }.joined(separator: ", ")))"
        var found: [TaskID: TaskDetail] = [:]
        for start in stride(from: 0, to: ids.count, by: batchSize) {
            // Pad the last batch so that all batches share one prepared statement.
            let batch = (start..<start + batchSize).map { ids[min($0, ids.count - 1)] }
            for detail in try details(condition, batch, limit: batchSize) { found[detail.task.id] = detail }
        }
        return found
    }
}
