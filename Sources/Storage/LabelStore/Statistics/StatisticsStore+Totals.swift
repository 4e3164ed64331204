package import QuorumCore
package import ServiceRecords

/// How much a project contains. Unlike `ProjectProgress`, this needs no pass over the answers.
package struct ProjectTotals: Sendable, Hashable {
    /// Counts by state. States with a count of zero are omitted.
    package let tasks: [TaskState: Int]
    package let sources: Int
    package let versions: Int
    package let members: Int
    package let openFlags: Int
    /// The tasks that are flagged as private and wait for an expert.
    package let withheld: Int
}

extension StatisticsStore {
    package func totals(of project: ProjectID) async throws(StoreError) -> ProjectTotals {
        try await read { (db) throws(StoreError) in
            let (sources, versions, members, openFlags) = try db.one(
                """
                SELECT (SELECT COUNT(*) FROM source WHERE project = $1),
                    (SELECT COUNT(*) FROM version v WHERE v.project = $1 AND \(ListedVersions.condition)),
                    (SELECT COUNT(*) FROM membership WHERE project = $1),
                    (SELECT COUNT(*) FROM flag WHERE project = $1 AND resolved_at IS NULL)
                """, project
            ).decode(Int.self, Int.self, Int.self, Int.self)
            return ProjectTotals(
                tasks: try db.taskCounts(in: project), sources: sources, versions: versions, members: members,
                openFlags: openFlags,
                withheld: try db.one("SELECT COUNT(DISTINCT task) FROM (\(Privacy.undecidedTasks)) w", project).decode()
            )
        }
    }
}

extension StatisticsStore.Transaction {
    /// Counts a project's tasks by state, without gold and replaced ones. States with a count of zero are omitted.
    func taskCounts(in project: ProjectID) throws(StoreError) -> [TaskState: Int] {
        // Filtering on `gold` would read every row. Counting index ranges and subtracting the gold tasks does not.
        var counts: [TaskState: Int] = [:]
        for state in TaskState.allCases {
            counts[state] = try one(
                "SELECT COUNT(*) FROM task WHERE project = $1 AND state = $2 AND discarded = $3", project,
                (state == .discarded ? .contested : state).rawValue, state == .discarded
            ).decode(Int.self)
        }
        for row in try all(
            "SELECT \(LabelingTask.stateColumn) FROM task t WHERE t.project = $1 AND t.gold = 1", project)
        {
            counts[try row.decode(TaskState.self), default: 0] -= 1
        }
        counts[.discarded, default: 0] -= try one("SELECT COUNT(*) FROM (\(LabelingTask.replaced)) r", project)
            .decode(Int.self)
        return counts.filter { $0.value > 0 }
    }
}
