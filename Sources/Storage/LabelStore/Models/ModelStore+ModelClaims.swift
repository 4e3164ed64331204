package import QuorumCore
package import ServiceRecords

/// A worker's claim on one attempt at a run. It ends when the run is cancelled, the model's settings change, the project
/// is archived or deleted, or another worker takes over.
package struct ModelRunClaim: Sendable {
    package let run: ModelRun
    package let model: ConnectedModel
    /// As it was when the run was claimed. No more tasks are sent under this claim once its answers have changed.
    package let project: Project
    let attempt: Int
    /// Identifies the holder of the lease, who may outlast the claim to collect responses.
    let audioTokenHash: String

    /// The error for a step that needs the claim after it has ended.
    var stopped: StoreError { StoreError(.stale, "Run \(run.id) has been stopped.") }
}

extension ModelStore {
    /// Claims the oldest run whose project no other worker is busy with.
    ///
    /// - Parameter audioTokenHash: The hash of a new token with which the model's server can download audio.
    package func claimModelRun(
        audioTokenHash: String, for lease: Duration, at: Timestamp
    ) async throws(StoreError) -> ModelRunClaim? {
        try await write { (db) throws(StoreError) in
            // A lease that ends more than `maxDelay` ahead means that the clock was set back. Ordering by an
            // expression keeps SQLite from scanning all past runs in ID order. SQLite 3.53 cannot plan the last two
            // subqueries as one.
            let due = try db.first(
                """
                SELECT r.id, r.project FROM model_run r
                WHERE r.state IN ('queued', 'running') AND \(ModelRun.isProjectActive("r"))
                    AND (r.leased_until IS NULL OR r.leased_until <= $1 OR r.leased_until > $2)
                    AND NOT EXISTS (
                        SELECT 1 FROM model_run o WHERE o.project = r.project AND o.leased_until IS NOT NULL
                            AND o.leased_until > $1 AND o.leased_until <= $2)
                    AND (r.state = 'running' OR (
                        NOT EXISTS (SELECT 1 FROM model_run o WHERE o.project = r.project AND o.state = 'running')
                        AND NOT EXISTS (
                            SELECT 1 FROM model_run o WHERE o.project = r.project
                                AND o.state IN ('queued', 'running') AND o.id < r.id)))
                ORDER BY r.id + 0 LIMIT 1 \(db.dialect.forUpdateSkippingLocked)
                """, at, at.advanced(by: JobRules.maxDelay))
            guard let (id, project) = try due?.decode(ModelRunID.self, ProjectID.self) else { return nil }
            guard let model = try db.model(of: project) else {
                try db.run("UPDATE model_run SET \(ModelRun.cancellation) WHERE id = $1", id, at)
                return nil
            }
            try db.closeUnansweredRequests(in: project)
            let attempt: Int = try db.fetchOne(
                """
                UPDATE model_run SET state = 'running', attempt = attempt + 1, leased_until = $2, audio_token_hash = $3,
                    paid = $4, downloaded = NULL
                WHERE id = $1 RETURNING attempt
                """, id, at.advanced(by: lease), audioTokenHash, model.settings.isPaid(hasKey: model.key != nil))
            return ModelRunClaim(
                run: try db.modelRun(id, in: project), model: model, project: try db.project(project),
                attempt: attempt, audioTokenHash: audioTokenHash)
        }
    }

    /// - Returns: Whether the lease is still held.
    package func renew(_ claim: ModelRunClaim, for lease: Duration, at: Timestamp) async throws(StoreError) -> Bool {
        try await writeStatement(
            "UPDATE model_run SET leased_until = $4 WHERE \(ModelRun.isLeased)", claim.run.id, claim.attempt,
            claim.audioTokenHash, at.advanced(by: lease)) == 1
    }

    package func holdsLease(_ claim: ModelRunClaim) async throws(StoreError) -> Bool {
        try await readExists(
            "SELECT 1 FROM model_run WHERE \(ModelRun.isLeased)", claim.run.id, claim.attempt, claim.audioTokenHash)
    }

    /// Extends an automatic run over the tasks that the failed ones before it left unsent. Otherwise its success would
    /// hide that they have no prediction.
    ///
    /// - Parameter model: The name of the run's predictions. Only a person sends earlier tasks to another model.
    /// - Returns: The run's first task.
    package func includeLeftoverTasks(in claim: ModelRunClaim, model: String) async throws(StoreError) -> TaskID {
        let run = claim.run
        guard run.isAutomatic else { return run.firstTask }
        return try await write { (db) throws(StoreError) in
            let earlierRuns = "FROM model_run WHERE project = $1 AND id < $2 AND automatic = 1"
            let leftover: TaskID? = try db.fetchOne(
                """
                SELECT MIN(first_task) \(earlierRuns) AND (model IS NULL OR model = $3)
                    AND id > COALESCE((SELECT id \(earlierRuns) AND state <> 'failed' ORDER BY id DESC LIMIT 1), 0)
                """, run.project, run.id, model)
            guard let leftover, leftover < run.firstTask else { return run.firstTask }
            try db.run("UPDATE model_run SET first_task = $2 WHERE id = $1", run.id, leftover)
            return leftover
        }
    }

    /// Records the name of the run's predictions, and how many tasks it has in all.
    package func begin(_ claim: ModelRunClaim, model: String, tasks: Int) async throws(StoreError) {
        try await writeStatement(
            """
            UPDATE model_run SET model = $3, first_model = COALESCE(first_model, $3), tasks = $4, \(ModelRun.noProblem)
            WHERE \(ModelRun.isClaimed)
            """, claim.run.id, claim.attempt, model, tasks)
    }

    /// Records the share of its model that the run has downloaded.
    package func report(downloaded share: Double, of claim: ModelRunClaim) async throws(StoreError) {
        try await writeStatement(
            "UPDATE model_run SET downloaded = $3 WHERE \(ModelRun.isClaimed)", claim.run.id, claim.attempt, share)
    }

    /// Records why the run is waiting, and until when.
    package func report(_ problem: ModelProblem, of claim: ModelRunClaim, retryAt: Timestamp) async throws(StoreError) {
        try await write { (db) throws(StoreError) in try db.report(problem, of: claim, retryAt: retryAt) }
    }

    /// Ends a run. Nothing changes if the claim is not valid.
    ///
    /// - Parameter problem: What stopped the run, or nil if it is done.
    package func finish(_ claim: ModelRunClaim, problem: ModelProblem?, at: Timestamp) async throws(StoreError) {
        try await write { (db) throws(StoreError) in
            if try db.isValid(claim) { try db.queueTexts(heardBy: claim.run, at: at) }
            try db.finish(claim, problem: problem, at: at)
        }
    }

    /// Gives up the lease. An unfinished run can then be claimed again.
    ///
    /// - Parameter retryDelay: After an unexpected error, how long the run waits. It fails if that happens too often.
    package func release(_ claim: ModelRunClaim, retryDelay: Duration? = nil, at: Timestamp) async throws(StoreError) {
        try await write { (db) throws(StoreError) in
            // A run that was cancelled or interrupted may never finish.
            if try db.exists(
                "SELECT 1 FROM model_run WHERE id = $1 AND state IN ('cancelled', 'running')", claim.run.id)
            {
                try db.queueTexts(heardBy: claim.run, at: at)
            }
            let row = try db.first(
                """
                UPDATE model_run SET leased_until = $3, audio_token_hash = NULL, failures = failures + $4
                WHERE id = $1 AND audio_token_hash = $2 RETURNING failures
                """, claim.run.id, claim.audioTokenHash, retryDelay.map(at.advanced), retryDelay == nil ? 0 : 1)
            guard let failures = try row?.decode(Int.self) else { return }
            try db.closeUnansweredRequests(in: claim.run.project, of: claim.run.id)
            guard retryDelay != nil, failures >= JobRules.maxFailures else { return }
            try db.finish(claim, problem: ModelProblem(.internalError), at: at)
        }
    }
}

extension ModelRun {
    /// A condition on `model_run`: attempt `$2` of run `$1` is the current one, and may go on.
    static let isClaimed = "id = $1 AND attempt = $2 AND state = 'running' AND \(isProjectActive("model_run"))"

    /// Like `isClaimed`, but the holder of token hash `$3` keeps the lease until the responses that it pays for are in.
    fileprivate static let isLeased = """
        id = $1 AND audio_token_hash = $3 AND (\(isClaimed) OR paid = 1 AND EXISTS (
            SELECT 1 FROM model_task m WHERE m.project = model_run.project AND m.outcome = 'sent'))
        """

    static func isProjectActive(_ run: String) -> String {
        """
        EXISTS (SELECT 1 FROM project p WHERE p.id = \(run).project AND p.archived_at IS NULL AND p.deleted_at IS NULL)
        """
    }
}

extension ModelStore.Transaction {
    func isValid(_ claim: ModelRunClaim) throws(StoreError) -> Bool {
        try exists("SELECT 1 FROM model_run WHERE \(ModelRun.isClaimed)", claim.run.id, claim.attempt)
    }

    /// The server's own words are left out if they may quote a task, because a run outlives its tasks' erasure.
    fileprivate func report(_ problem: ModelProblem?, of claim: ModelRunClaim, retryAt: Timestamp?) throws(StoreError) {
        let mayQuoteTask: Set<ModelProblem.Code> = [.rejected, .serverError, .invalidResponse, .refused]
        let hasSentTasks = try modelRun(claim.run.id, in: claim.run.project).model != nil
        let detail = problem.flatMap { hasSentTasks && mayQuoteTask.contains($0.code) ? nil : $0.detail }
        try run(
            """
            UPDATE model_run SET problem = $3, problem_status = $4, problem_detail = $5, retry_at = $6
            WHERE \(ModelRun.isClaimed)
            """, claim.run.id, claim.attempt, problem?.code.rawValue, problem?.status, detail, retryAt)
    }

    fileprivate func finish(_ claim: ModelRunClaim, problem: ModelProblem?, at: Timestamp) throws(StoreError) {
        try report(problem, of: claim, retryAt: nil)
        // Tasks that were settled in the meantime were never sent, so a finished run may have fewer than it counted.
        try run(
            """
            UPDATE model_run SET state = $3, finished_at = $4,
                tasks = CASE WHEN $3 = 'done' THEN predicted + empty + failed ELSE tasks END
            WHERE \(ModelRun.isClaimed)
            """, claim.run.id, claim.attempt, (problem == nil ? JobState.done : .failed).rawValue, at)
    }

    /// Queues the texts that wait for the run's drafts. Lock order: imports, project, run.
    fileprivate func queueTexts(heardBy run: ModelRun, at: Timestamp) throws(StoreError) {
        if let lock = dialect.lockImports { _ = try all(lock, run.project) }
        try queueCompanionsAwaitingDrafts(in: run.project, at: at) { () throws(StoreError) in
            try all("SELECT task FROM model_task WHERE run = $1 AND outcome = 'predicted'", run.id).decodeAll(
                TaskID.self)
        }
    }

    /// Settles the tasks that a worker sent without recording a response. They count as failed if they may have cost
    /// money, and are otherwise sent again.
    ///
    /// - Parameter run: nil for all of the project's runs.
    fileprivate func closeUnansweredRequests(in project: ProjectID, of run: ModelRunID? = nil) throws(StoreError) {
        let runs: [ModelRunID: Bool] = try fetchDictionary(
            """
            SELECT m.run, r.paid FROM model_task m JOIN model_run r ON r.id = m.run
            WHERE m.project = $1 AND m.outcome = 'sent'
            """, project)
        let unanswered = "project = $1 AND outcome = 'sent' AND run = $2"
        for (id, isBilled) in runs where run == nil || run == id {
            guard isBilled else {
                try self.run("DELETE FROM model_task WHERE \(unanswered)", project, id)
                continue
            }
            let count = try self.run(
                "UPDATE model_task SET outcome = 'failed', problem = $3 WHERE \(unanswered)", project, id,
                ModelProblem.Code.interrupted.rawValue)
            try self.run("UPDATE model_run SET failed = failed + $2 WHERE id = $1", id, count)
        }
    }
}
