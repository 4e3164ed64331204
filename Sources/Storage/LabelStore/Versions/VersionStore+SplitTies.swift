package import QuorumCore
package import ServiceRecords

/// A decision that some tasks share a split in every later version.
package struct SplitTie: Sendable {
    package typealias ID = Identifier<SplitTie>

    package let id: ID
    /// The finding that it repairs, as its author named it.
    package let finding: String?
    package let createdAt: Timestamp
    package let tasks: Int
}

extension VersionStore {
    /// Returns a project's ties, oldest first.
    package func splitTies(in project: ProjectID) async throws(StoreError) -> [SplitTie] {
        try await read { (db) throws(StoreError) in
            try db.all(
                """
                SELECT k.id, k.finding, k.created_at, (SELECT COUNT(DISTINCT m.task) FROM split_tie_task m
                                                       WHERE m.tie = k.id)
                FROM split_tie k WHERE k.project = $1 ORDER BY k.id
                """, project
            ).map { (row) throws(StoreError) in
                let (id, finding, at, tasks) = try row.decode(SplitTie.ID.self, String?.self, Timestamp.self, Int.self)
                return SplitTie(id: id, finding: finding, createdAt: at, tasks: tasks)
            }
        }
    }

    /// Keeps the tasks of each cluster, and the groups that they are in, in one split from the next version on.
    ///
    /// - Throws: `.notFound` if a task is not in the project.
    package func tie(
        _ clusters: [Set<TaskID>], for finding: String?, in project: ProjectID, by manager: UserID, at: Timestamp
    ) async throws(StoreError) -> SplitTie {
        let tasks = Set(clusters.joined())
        return try await write { (db) throws(StoreError) in
            try db.requireActive(project)
            let found = try db.query(tasks.sorted(), after: []) { "SELECT id, project FROM task WHERE id IN \($0)" }
            let projects: [TaskID: ProjectID] = try found.decodeDictionary()
            if let missing = tasks.filter({ projects[$0] != project }).min() {
                throw StoreError(.notFound, "There is no task \(missing).")
            }
            let id: SplitTie.ID = try db.fetchOne(
                "INSERT INTO split_tie (project, finding, created_at) VALUES ($1, $2, $3) RETURNING id", project,
                finding, at)
            let rows = clusters.enumerated().flatMap { number, tasks in tasks.map { [id.sql, number.sql, $0.sql] } }
            try db.insert(rows, into: "split_tie_task", ["tie", "cluster", "task"])
            db.audit(
                "splits.tied", "project \(project)", detail: "tie \(id): \(tasks.count) tasks", by: manager, at: at)
            return SplitTie(id: id, finding: finding, createdAt: at, tasks: tasks.count)
        }
    }

    /// Removes a tie. Groups that it has moved stay where the latest version has them.
    package func untie(_ id: SplitTie.ID, in project: ProjectID, by manager: UserID, at: Timestamp)
        async throws(StoreError)
    {
        try await write { (db) throws(StoreError) in
            guard try db.run("DELETE FROM split_tie WHERE id = $1 AND project = $2", id, project) == 1 else {
                throw StoreError(.notFound, "There is no such tie.")
            }
            db.audit("splits.untied", "project \(project)", detail: "tie \(id)", by: manager, at: at)
        }
    }
}

extension VersionStore.Transaction {
    /// The names of the groups in each cluster of the project's ties.
    func tiedGroups(in project: ProjectID) throws(StoreError) -> [[String]] {
        var clusters: [[Int64]: [String]] = [:]
        for row in try all(
            """
            SELECT m.tie, m.cluster, \(SettledTasks.group)
            FROM split_tie k JOIN split_tie_task m ON m.tie = k.id JOIN task t ON t.id = m.task
            JOIN chunk c ON c.id = t.chunk JOIN source s ON s.id = c.source WHERE k.project = $1
            """, project)
        {
            let (tie, cluster, group) = try row.decode(Int64.self, Int64.self, String.self)
            clusters[[tie, cluster], default: []].append(group)
        }
        return Array(clusters.values)
    }
}
