package import QuorumCore
package import ServiceRecords

/// The quarter of an hour for which answers and labels are tallied.
let millisecondsPerPeriod: Int64 = 900_000

/// When a project's tasks were settled, and whether its people can settle the rest.
package struct ProjectTimeline: Sendable {
    /// A quarter of an hour in which tasks were settled.
    package struct Period: Sendable {
        package let start: Timestamp
        package let settled: Int
        /// The part of `settled` that came from accepted predictions and imported answers.
        package let bulk: Int
    }

    /// The number of waiting tasks that are examined for `stuckTasks`.
    package static let maxExaminedTasks = 500
    /// Larger projects have no `minutes`, because counting those reads every task.
    static let maxTasksForMinutes = 100_000

    /// Oldest first.
    package let periods: [Period]
    /// When the first answer or label was given, or nil before that. Without `minutes`, it is the start of a period.
    package let start: Timestamp?
    /// The tasks that were settled in each minute, if all were settled within an hour of `start`.
    package let minutes: [(start: Timestamp, settled: Int)]?
    /// Counts by state, without gold tasks. States with a count of zero are omitted.
    package let tasks: [TaskState: Int]
    /// The annotators, and the other members who have answered, unless they are paused.
    package let workers: Int
    /// The tasks that need another answer, which none of the workers can give.
    package let stuckTasks: Int
    /// The open tasks that are flagged as private. They do not count as stuck.
    package let withheldTasks: Int
    package let modelLabels: Int
}

extension StatisticsStore {
    package func hasOpenTasks(in project: ProjectID) async throws(StoreError) -> Bool {
        // Without the order, PostgreSQL may read the table from its start instead of using an index.
        try await readExists(
            "SELECT 1 FROM task WHERE project = $1 AND state = 'open' ORDER BY discarded, id LIMIT 1", project)
    }

    package func modelLabelCount(in project: ProjectID) async throws(StoreError) -> Int {
        try await read { (db) throws(StoreError) in try db.modelLabelCount(in: project) }
    }

    /// - Complexity: O(*p*) for *p* periods, plus counting the tasks in an index.
    package func timeline(of project: ProjectID, at: Timestamp) async throws(StoreError) -> ProjectTimeline {
        try await read { (db) throws(StoreError) in
            _ = try db.project(project)
            let periods = try db.all(
                """
                SELECT period * \(millisecondsPerPeriod), SUM(labels), SUM(bulk) FROM label_tally WHERE project = $1
                GROUP BY period HAVING SUM(labels) > 0 ORDER BY period
                """, project
            ).decodeAll { (row) throws(StoreError) in
                try ProjectTimeline.Period(start: row.next(), settled: row.next(), bulk: row.next())
            }
            let isWorker = """
                m.project = $1 AND m.role <> 'viewer' AND NOT \(Membership.isPaused) AND (m.role = 'annotator' OR EXISTS (
                    SELECT 1 FROM answer_tally y WHERE y.project = $1 AND y.annotator = m.account AND y.answers > 0))
                """
            let workers: Int = try db.fetchOne("SELECT COUNT(*) FROM membership m WHERE \(isWorker)", project)
            let started = "project = $1 AND turn IS NOT NULL AND leases < wanted ORDER BY allocation, turn"
            let fresh = "project = $1 AND turn IS NULL ORDER BY allocation, barred, position, id"
            // An expired lease keeps its slot until somebody asks for a task, which nobody may do in a stuck project.
            let abandoned = """
                turn IS NOT NULL AND leases >= wanted
                AND id IN (SELECT task FROM assignment WHERE project = $1 AND state = 'live' AND expires_at <= $3)
                """
            let isHeld = """
                EXISTS (SELECT 1 FROM assignment h WHERE h.task = t.id AND h.state = 'live' AND (h.expires_at > $3
                    OR EXISTS (SELECT 1 FROM membership m WHERE m.account = h.annotator AND \(isWorker))))
                """
            var stuckTasks = 0
            // A project that nobody works on yet is not stuck.
            for waiting in workers > 0 ? [started, abandoned, fresh] : [started, abandoned] {
                stuckTasks += try db.one(
                    """
                    SELECT COUNT(*) FROM (
                        SELECT id, project, chunk, barred, allocation, second_look, state, questions FROM task
                        WHERE state = 'open' AND \(waiting) LIMIT $2
                    ) t WHERE NOT \(isHeld) AND NOT \(Privacy.isWithheld) AND NOT EXISTS (
                        SELECT 1 FROM membership m WHERE \(isWorker) AND \(Eligibility.memberMayTake))
                    """, project, ProjectTimeline.maxExaminedTasks - stuckTasks, at
                ).decode(Int.self)
            }
            let tasks = try db.taskCounts(in: project)
            let (start, minutes) = try db.beginning(
                of: project, settledIn: periods, taskCount: tasks.values.reduce(0, +))
            return ProjectTimeline(
                periods: periods, start: start, minutes: minutes, tasks: tasks, workers: workers,
                stuckTasks: stuckTasks,
                withheldTasks: try db.fetchOne("SELECT COUNT(*) \(Privacy.undecidedOpenTasks)", project),
                modelLabels: try db.modelLabelCount(in: project))
        }
    }
}

extension StatisticsStore.Transaction {
    /// Returns `ProjectTimeline.start` and `minutes`. The tallies are too coarse for a project's first hour, so that is
    /// read from the answers and labels themselves.
    fileprivate func beginning(of project: ProjectID, settledIn periods: [ProjectTimeline.Period], taskCount: Int)
        throws(StoreError) -> (start: Timestamp?, minutes: [(start: Timestamp, settled: Int)]?)
    {
        let (minute, hour): (Int64, Int64) = (60_000, 3_600_000)
        let firstAnswered: Timestamp? = try one(
            "SELECT MIN(period) * \(millisecondsPerPeriod) FROM answer_tally WHERE project = $1 AND answers > 0",
            project
        ).decode(Timestamp?.self)
        let start = [firstAnswered, periods.first?.start].compactMap(\.self).min()
        guard let start, let last = periods.last, last.start.milliseconds - start.milliseconds <= hour,
            taskCount <= ProjectTimeline.maxTasksForMinutes
        else { return (start, nil) }
        let minutes: [(start: Timestamp, settled: Int)] = try all(
            """
            SELECT d.decided_at / \(minute) * \(minute), COUNT(*) FROM task t JOIN consensus d ON d.task = t.id
            WHERE t.project = $1 AND t.state = 'settled' AND d.method <> 'gold' GROUP BY 1 ORDER BY 1
            """, project
        ).decodeAll(Timestamp.self, Int.self)
        let firstAnswer: Timestamp? = try one(
            "SELECT MIN(a.submitted_at) FROM task t JOIN annotation a ON a.task = t.id WHERE t.project = $1", project
        ).decode(Timestamp?.self)
        guard let exact = [firstAnswer, minutes.first?.start].compactMap(\.self).min(), let end = minutes.last?.start,
            end.milliseconds - exact.milliseconds < hour
        else { return (start, nil) }
        return (exact, minutes)
    }

    /// The number of tasks whose label is an accepted prediction. The two tallies differ by just these.
    fileprivate func modelLabelCount(in project: ProjectID) throws(StoreError) -> Int {
        try fetchOne(
            """
            SELECT CAST((SELECT COALESCE(SUM(labels), 0) FROM label_tally WHERE project = $1)
                - (SELECT COALESCE(SUM(labels), 0) FROM training_tally WHERE project = $1) AS BIGINT)
            """, project)
    }
}
