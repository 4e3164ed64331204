package import QuorumCore
package import ServiceRecords

/// A task with all that is needed to replay its vote.
package struct VotedTask: Sendable {
    /// With the task's own quorum and answer limit.
    package let policy: QuorumPolicy
    /// Oldest first, including those that are set aside.
    package let answers: [Annotation]
    package let label: ConsensusLabel?
}

extension StatisticsStore {
    /// Returns those of the tasks that exist, in ID order.
    package func votedTasks(_ ids: [TaskID], of project: Project) async throws(StoreError) -> [VotedTask] {
        try await read { (db) throws(StoreError) in
            let annotations = try db.query(ids) {
                "SELECT \(Annotation.columns) FROM annotation a WHERE a.task IN \($0) ORDER BY a.id"
            }.decodeAll(Annotation.self)
            let answers = Dictionary(grouping: try db.joiningRounds(annotations), by: \.task)
            let rows = try db.query(ids) {
                """
                SELECT t.id, t.max_answers, t.extra_agree, \(StoredLabel.columns)
                FROM task t LEFT JOIN consensus d ON d.task = t.id WHERE t.id IN \($0) ORDER BY t.id
                """
            }
            return try rows.map { (row) throws(StoreError) -> VotedTask in
                let (id, limit, extra, label) = try row.decode(TaskID.self, Int.self, Int.self, StoredLabel?.self)
                let own = answers[id] ?? []
                return VotedTask(
                    policy: project.policy.allowing(limit, extraAgree: extra), answers: own,
                    label: label?.consensus(among: own))
            }
        }
    }
}
