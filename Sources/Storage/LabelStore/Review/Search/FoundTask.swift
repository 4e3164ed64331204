package import QuorumCore
package import ServiceRecords

/// A task as a search lists it.
package struct FoundTask: Sendable {
    package let detail: TaskDetail
    /// The ID that the task had in its imported table.
    package let item: String?
    package let group: String?
    package let openFlags: Int
    /// Whether one of those flags keeps it from being served.
    package let isWithheld: Bool
    /// The number of people who skipped it.
    package let skips: Int
    /// Whether it is open for the second look of the expert who sent it back.
    package let awaitsSecondLook: Bool
    /// Whether the reader may still vote on it, and has not asked to see what others say.
    let isBlind: Bool
    /// The latest prediction of the model that the search asked for.
    package internal(set) var prediction: FoundPrediction?
    /// Whether it has such a prediction that the reader must not see.
    package internal(set) var hidesPrediction = false
}

extension ReviewStore {
    /// The tasks in the given order, without those that do not exist in the project.
    ///
    /// - Parameter revealing: See `searchTasks`.
    package func foundTasks(
        _ ids: [TaskID], in project: ProjectID, revealing: Bool, for viewer: Viewer
    ) async throws(StoreError) -> [FoundTask] {
        try await read(for: viewer) { (db) throws(StoreError) in
            try db.foundTasks(ids, in: project, revealing: revealing, for: viewer.id)
        }
    }
}

extension ReviewStore.Transaction {
    func foundTasks(
        _ ids: [TaskID], in project: ProjectID, revealing: Bool, for reader: UserID
    ) throws(StoreError) -> [FoundTask] {
        var facts:
            [TaskID: (
                item: String?, group: String?, openFlags: Int, wasSeen: Bool, isWithheld: Bool, skips: Int,
                awaitsSecondLook: Bool
            )] = [:]
        // The unary plus makes SQLite look the tasks up by their IDs instead of reading the project's index.
        for var row in try query(
            ids, after: [project, reader],
            {
                """
                SELECT t.id, t.item, \(TaskQuery.group),
                    (SELECT COUNT(*) FROM flag f WHERE f.task = t.id AND f.resolved_at IS NULL),
                    CASE WHEN \(Eligibility.hasSeenAnswers("$2")) THEN 1 ELSE 0 END,
                    CASE WHEN \(Privacy.isWithheld) THEN 1 ELSE 0 END,
                    (SELECT COUNT(*) FROM assignment k WHERE k.task = t.id AND k.state = 'skipped'),
                CASE WHEN t.state = 'open' AND t.second_look IS NOT NULL THEN 1 ELSE 0 END
                FROM task t JOIN chunk c ON c.id = t.chunk JOIN source s ON s.id = c.source
                WHERE +t.project = $1 AND t.id IN \($0)
                """
            })
        {
            let id: TaskID = try row.next()
            facts[id] = try (row.next(), row.next(), row.next(), row.next(), row.next(), row.next(), row.next())
        }
        func isBlind(_ detail: TaskDetail) -> Bool {
            // An expert can send a contested task back for more answers.
            let isUnsettled = [.open, .contested].contains(detail.task.state)
            let isGold = detail.consensus?.method == ConsensusLabel.gold
            return !revealing && (isUnsettled || isGold) && facts[detail.task.id]?.wasSeen != true
        }
        let details = try details(of: Array(facts.keys), hiding: isBlind)
        return ids.compactMap { id in
            guard let detail = details[id], let fact = facts[id] else { return nil }
            return FoundTask(
                detail: detail, item: fact.item, group: fact.group, openFlags: fact.openFlags,
                isWithheld: fact.isWithheld, skips: fact.skips, awaitsSecondLook: fact.awaitsSecondLook,
                isBlind: isBlind(detail))
        }
    }

    private func details(
        of ids: [TaskID], hiding hides: (TaskDetail) -> Bool
    ) throws(StoreError) -> [TaskID: TaskDetail] {
        let batchSize = 64
        let condition = "t.id IN (\((1...batchSize).map { "$\($0)" }.joined(separator: ", ")))"
        var found: [TaskID: TaskDetail] = [:]
        for start in stride(from: 0, to: ids.count, by: batchSize) {
            // Pad the last batch so that all batches share one prepared statement.
            let batch = (start..<start + batchSize).map { ids[min($0, ids.count - 1)] }
            for detail in try details(condition, batch, limit: batchSize, hiding: hides) {
                found[detail.task.id] = detail
            }
        }
        return found
    }
}
