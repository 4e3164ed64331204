package import QuorumCore
package import ServiceRecords

/// What all of a project's runs have used.
package struct ModelSpending: Sendable, Hashable {
    package let usage: ModelUsage
    package let cost: Double
    package let predictions: Int
}

/// A task for which the model gave no prediction.
package struct ModelFailure: Sendable, Hashable {
    package let task: TaskID
    package let problem: ModelProblem
}

extension ModelStore {
    /// Queues a run over the tasks of a scope that the model has not been sent yet.
    ///
    /// The first run that a person starts shows what the model is for. If that run includes labeled tasks, the model is a
    /// judge, and the prefilling that connecting it turned on is turned off: a prefilled task can never join the sample.
    ///
    /// - Parameter retriesFailed: Whether to send the tasks that failed again, even if they were billed.
    /// - Throws: `.notFound` if there is no model, or `.conflict` if a person's run is unfinished.
    package func startModelRun(
        in project: ProjectID, scope: RunScope, maxTasks: Int?, retriesFailed: Bool, by manager: UserID, at: Timestamp
    ) async throws(StoreError) -> ModelRun {
        try await write { (db) throws(StoreError) in
            try db.lockProject(project)
            guard try db.model(of: project) != nil else { throw .noModel }
            guard
                try !db.exists(
                    "SELECT 1 FROM model_run WHERE project = $1 AND state IN ('queued', 'running') AND automatic = 0",
                    project)
            else { throw StoreError(.conflict, "The model is already running; wait for it or cancel the run.") }
            if retriesFailed { try db.run("DELETE FROM model_task WHERE project = $1 AND outcome = 'failed'", project) }
            try db.run(
                """
                UPDATE project SET prefill = prefill * $2, prefill_is_implied = 0 WHERE id = $1 AND prefill_is_implied = 1
                """, project, scope == .waiting)
            let id: ModelRunID = try db.fetchOne(
                """
                INSERT INTO model_run (project, state, automatic, first_task, max_tasks, created_at, scope)
                VALUES ($1, 'queued', 0, 0, $2, $3, $4) RETURNING id
                """, project, maxTasks, at, scope.rawValue)
            db.audit("model.started", "project \(project)", detail: "run \(id)", by: manager, at: at)
            return try db.modelRun(id, in: project)
        }
    }

    /// Cancels a run. Responses that are already on their way are still stored.
    ///
    /// - Throws: `.conflict` if it has ended.
    package func cancelModelRun(
        _ id: ModelRunID, in project: ProjectID, by manager: UserID, at: Timestamp
    ) async throws(StoreError) -> ModelRun {
        try await write { (db) throws(StoreError) in
            let changed = try db.run(
                """
                UPDATE model_run SET \(ModelRun.cancellation)
                WHERE project = $1 AND id = $3 AND state IN ('queued', 'running')
                """, project, at, id)
            let run = try db.modelRun(id, in: project)
            guard changed == 1 else {
                throw StoreError(.conflict, "The run has already ended; there is nothing to cancel.")
            }
            db.audit("model.cancelled", "project \(project)", detail: "run \(id)", by: manager, at: at)
            return run
        }
    }

    package func modelRun(_ id: ModelRunID, in project: ProjectID) async throws(StoreError) -> ModelRun {
        try await read { (db) throws(StoreError) in try db.modelRun(id, in: project) }
    }

    /// Returns a page of a project's runs, newest first.
    package func modelRuns(in project: ProjectID, before: Int64, limit: Int) async throws(StoreError) -> [ModelRun] {
        try await readAll(
            """
            SELECT \(ModelRun.columns) FROM model_run r WHERE r.project = $1 AND r.id < $2
            ORDER BY r.id DESC LIMIT $3
            """, project, before, limit)
    }

    /// Counts the unfinished runs of all active projects. A retrying run is waiting for its model's server.
    package func unfinishedModelRunCounts() async throws(StoreError) -> (queued: Int, running: Int, retrying: Int) {
        try await read { (db) throws(StoreError) in
            let counts: [String: Int] = try db.fetchDictionary(
                """
                SELECT CASE WHEN r.retry_at IS NULL THEN r.state ELSE 'retrying' END, COUNT(*) FROM model_run r
                WHERE r.state IN ('queued', 'running') AND \(ModelRun.isProjectActive("r")) GROUP BY 1
                """)
            return (counts["queued"] ?? 0, counts["running"] ?? 0, counts["retrying"] ?? 0)
        }
    }

    package func modelSpending(in project: ProjectID) async throws(StoreError) -> ModelSpending {
        try await read { (db) throws(StoreError) in
            func sum(_ column: String, as type: String) -> String { "CAST(COALESCE(SUM(\(column)), 0) AS \(type))" }
            let (integer, real) = (db.dialect.integer, db.dialect.real)
            let (usage, cost, predictions) = try db.one(
                """
                SELECT \(sum("requests", as: integer)), \(sum("audio_seconds", as: real)),
                    \(sum("input_tokens", as: integer)), \(sum("output_tokens", as: integer)),
                    \(sum("cost", as: real)), \(sum("predicted", as: integer))
                FROM model_run WHERE project = $1
                """, project
            ).decode(ModelUsage.self, Double.self, Int.self)
            return ModelSpending(usage: usage, cost: cost, predictions: predictions)
        }
    }

    /// Returns a page of the tasks that failed with the model of the latest run, and how many there are.
    ///
    /// A task that failed while it was waiting is listed only as long as it waits.
    package func modelFailures(
        in project: ProjectID, after: TaskID?, limit: Int
    ) async throws(StoreError) -> (failures: [ModelFailure], total: Int) {
        try await read { (db) throws(StoreError) in
            let failures = """
                FROM model_task m CROSS JOIN task t
                WHERE m.project = $1 AND m.outcome = 'failed' AND t.id = m.task
                    AND (\(RunScope.waiting.hasTask) OR t.discarded = 0 AND EXISTS (
                        SELECT 1 FROM model_run r WHERE r.id = m.run AND r.scope <> 'waiting'))
                    AND m.model = (SELECT r.model FROM model_run r WHERE r.project = $1 AND r.model IS NOT NULL
                                   ORDER BY r.id DESC LIMIT 1)
                """
            let page = try db.all(
                "SELECT m.task, \(ModelProblem.columns) \(failures) AND m.task > $2 ORDER BY m.task LIMIT $3", project,
                after ?? TaskID(0), limit
            ).decodeAll { (row) throws(StoreError) in try ModelFailure(task: row.next(), problem: row.next()) }
            return (page, try db.fetchOne("SELECT COUNT(*) \(failures)", project))
        }
    }
}

extension ModelRun {
    /// The assignments that cancel a run at time `$2`.
    static let cancellation = "state = 'cancelled', finished_at = $2, \(noProblem)"
    static let noProblem = "problem = NULL, problem_status = NULL, problem_detail = NULL, retry_at = NULL"
}

extension ModelStore.Transaction {
    func modelRun(_ id: ModelRunID, in project: ProjectID) throws(StoreError) -> ModelRun {
        try fetchOne(
            "SELECT \(ModelRun.columns) FROM model_run r WHERE r.id = $1 AND r.project = $2", id, project,
            or: StoreError(.notFound, "There is no run \(id)."))
    }
}

extension PredictionWriting {
    /// Queues the new tasks of some of a source's chunks for the project's model, if it takes them automatically.
    func queuePredictions(
        of source: SourceID, ordinals: ClosedRange<Int>, in project: ProjectID, at: Timestamp
    ) throws(StoreError) {
        guard try exists("SELECT 1 FROM model WHERE project = $1 AND automatic = 1", project) else { return }
        // A run would have nothing to do; see `LinkedCaptions.keepDraft`.
        if try linkedCaptions(source) != nil, try randomSample(of: project) == nil { return }
        let firstTask: TaskID? = try fetchOne(
            """
            SELECT MIN(t.id) FROM chunk c CROSS JOIN task t
            WHERE c.source = $1 AND c.ordinal >= $2 AND c.ordinal <= $3 AND t.chunk = c.id
            """, source, ordinals.lowerBound, ordinals.upperBound)
        guard let firstTask else { return }
        // One queued run covers all the tasks that arrive before it starts.
        try run(
            """
            INSERT INTO model_run (project, state, automatic, first_task, created_at) VALUES ($1, 'queued', 1, $2, $3)
            ON CONFLICT (project) WHERE state = 'queued' AND automatic = 1 DO UPDATE SET first_task = CASE
                WHEN excluded.first_task < model_run.first_task THEN excluded.first_task ELSE model_run.first_task END
            """, project, firstTask, at)
    }
}
