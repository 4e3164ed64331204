package import QuorumCore
package import ServiceRecords

extension JobStore {
    /// Claims the next due job: a queued one, or a running one whose lease has expired. Returns nil if there is none.
    ///
    /// - Parameters:
    ///   - worker: The worker's name, shown to operators.
    ///   - lease: How long the claim lasts unless it is renewed.
    package func claimJob(
        of kinds: [JobKind] = JobKind.allCases, by worker: String, for lease: Duration, at: Timestamp
    ) async throws(StoreError) -> JobClaim? {
        try await write { (db) throws(StoreError) in
            while let (id, state, attempts) = try db.dueJob(of: kinds, at: at) {
                let hasWorkerDied = state == .running
                if hasWorkerDied, attempts >= JobRules.maxAttempts {
                    let reason: Message = "The worker died on attempt \(attempts); the server's log may say why."
                    try db.endJob(id, as: .failed, because: reason, at: at)
                    continue
                }
                try db.run(
                    """
                    UPDATE job SET state = 'running', attempt = attempt + 1, worker = $2, due_at = $3, started_at = $4,
                                   stage = NULL, progress = 0
                    WHERE id = $1
                    """, id, worker, at.advanced(by: lease), at)
                try db.run(
                    """
                    UPDATE source SET state = 'chunking'
                    WHERE state = 'queued' AND id = (SELECT source FROM job WHERE id = $1)
                    """, id)
                return JobClaim(job: try db.job(id))
            }
            return nil
        }
    }

    /// Extends a claim's lease and records the job's progress.
    ///
    /// - Parameter progress: From 0 to 1.
    /// - Returns: Whether the claim is still valid.
    package func renew(
        _ claim: JobClaim, stage: JobStage?, progress: Double, for lease: Duration, at: Timestamp
    ) async throws(StoreError) -> Bool {
        try await writeStatement(
            """
            UPDATE job SET due_at = $3, stage = $4, progress = $5
            WHERE id = $1 AND attempt = $2 AND state = 'running'
            """, claim.job.id, claim.attempt, at.advanced(by: lease), stage?.rawValue, min(max(progress, 0), 1))
            == 1
    }

    package func isValid(_ claim: JobClaim) async throws(StoreError) -> Bool {
        try await readExists(
            "SELECT 1 FROM job WHERE id = $1 AND attempt = $2 AND state = 'running'", claim.job.id, claim.attempt)
    }

    /// Records what the checks of a report or an export found. Nothing changes if the claim is not valid.
    ///
    /// - Parameter gate: The findings of an export's quality gate, or the verdicts of a report's checks, as JSON.
    package func recordVerdict(_ verdict: String, gate: String? = nil, of claim: JobClaim) async throws(StoreError) {
        try await write { (db) throws(StoreError) in
            guard try db.lockJob(claim) else { return }
            try db.run("UPDATE job SET verdict = $2, gate = $3 WHERE id = $1", claim.job.id, verdict, gate)
        }
    }

    /// Marks a job as done or permanently failed.
    ///
    /// - Parameter failure: The error message, or nil on success.
    /// - Returns: Whether the claim was valid. If not, nothing changes.
    @discardableResult
    package func finish(_ claim: JobClaim, failure: Message?, at: Timestamp) async throws(StoreError) -> Bool {
        try await write { (db) throws(StoreError) in
            // A job that stores its result in the database is marked as done with it.
            if failure == nil, try db.isDone(claim) { return true }
            guard try db.lockJob(claim) else { return false }
            try db.endJob(claim.job.id, as: failure == nil ? .done : .failed, because: failure, at: at)
            return true
        }
    }

    /// Records a failed attempt. The job is retried unless it has failed too often.
    ///
    /// - Parameter retryDelay: The delay before the first retry. It quadruples with each further failure.
    /// - Returns: Whether the claim was valid. If not, nothing changes.
    @discardableResult
    package func failAttempt(
        _ claim: JobClaim, reason: Message, retryDelay: Duration, at: Timestamp
    ) async throws(StoreError) -> Bool {
        try await write { (db) throws(StoreError) in
            guard try db.lockJob(claim) else { return false }
            let failures = try db.one("SELECT failures FROM job WHERE id = $1", claim.job.id).decode(Int.self) + 1
            try db.run("UPDATE job SET failures = $2 WHERE id = $1", claim.job.id, failures)
            if failures < JobRules.maxFailures {
                let due = at.advanced(by: retryDelay * (1 << (2 * (failures - 1))))
                try db.requeue(claim.job.id, because: reason, due: due)
            } else {
                try db.endJob(claim.job.id, as: .failed, because: reason, at: at)
            }
            return true
        }
    }

    /// Returns a job to the queue without counting a failure.
    package func release(_ claim: JobClaim) async throws(StoreError) {
        try await write { (db) throws(StoreError) in
            guard try db.lockJob(claim) else { return }
            try db.requeue(claim.job.id, because: nil, due: Timestamp(milliseconds: 0))
        }
    }
}

extension JobEnding {
    /// Locks the claimed job until the transaction ends.
    ///
    /// - Returns: Whether the claim is valid.
    func lockJob(_ claim: JobClaim) throws(StoreError) -> Bool {
        try exists(
            "SELECT 1 FROM job WHERE id = $1 AND attempt = $2 AND state = 'running' \(dialect.forUpdate)",
            claim.job.id, claim.attempt)
    }

    func requeue(_ id: JobID, because reason: Message?, due: Timestamp) throws(StoreError) {
        try run(
            """
            UPDATE job SET state = 'queued', due_at = $2, failure = $3, worker = NULL, started_at = NULL, stage = NULL,
                           progress = 0
            WHERE id = $1
            """, id, due, reason?.stored)
        try run(
            """
            UPDATE source SET state = 'queued'
            WHERE state = 'chunking' AND id = (SELECT source FROM job WHERE id = $1)
            """, id)
    }

    /// Ends a job. If a chunking job ends with a failure reason, its source fails too.
    func endJob(_ id: JobID, as state: JobState, because reason: Message?, at: Timestamp) throws(StoreError) {
        try run(
            """
            UPDATE job SET state = $2, failure = $3, finished_at = $4, stage = NULL,
                           progress = CASE WHEN $2 = 'done' THEN 1.0 ELSE progress END
            WHERE id = $1
            """, id, state.rawValue, reason?.stored, at)
        let job = try job(id)
        if job.kind == .caption { try releaseUpload(of: id, endingAs: state) }
        if state == .done || state == .failed {
            try enqueueWebhookEvent(
                state == .done ? .jobDone : .jobFailed, in: job.project,
                WebhookEventData().with("job", id.value).with("kind", job.kind.rawValue), at: at)
        }
        guard let reason, let source: SourceID = job.source else { return }
        try failChunking(of: source, reason: reason, at: at)
    }
}

extension JobStore.Transaction {
    fileprivate func isDone(_ claim: JobClaim) throws(StoreError) -> Bool {
        try exists("SELECT 1 FROM job WHERE id = $1 AND attempt = $2 AND state = 'done'", claim.job.id, claim.attempt)
    }

    fileprivate typealias DueJob = (id: JobID, state: JobState, attempts: Int)

    fileprivate func dueJob(of kinds: [JobKind], at: Timestamp) throws(StoreError) -> DueJob? {
        guard kinds == JobQueue.captions.kinds else { return try oldestDueJob(of: kinds, in: nil, at: at) }
        for project in try projectsInTurnForCaptions() {
            if let job = try oldestDueJob(of: kinds, in: project, at: at) { return job }
        }
        return nil
    }

    /// Locks and returns the oldest job that is due. Jobs that write the same export run one after the other and wait
    /// for its deletion to end. Trainings run one after the other too. The jobs of deleted projects wait, and so does
    /// chunking in archived ones.
    private func oldestDueJob(of kinds: [JobKind], in project: ProjectID?, at: Timestamp) throws(StoreError) -> DueJob?
    {
        // A due time more than `maxDelay` ahead means that the clock was set back, so that job is due too.
        try first(
            """
            SELECT id, state, attempt FROM job
            WHERE state IN ('queued', 'running') AND (due_at <= $1 OR due_at > $2)
              AND kind IN (\(kinds.sqlList))
              AND (kind <> 'train' OR state = 'running' OR NOT EXISTS (
                  SELECT 1 FROM job other JOIN project p ON p.id = other.project AND p.deleted_at IS NULL
                  WHERE other.kind = 'train' AND other.state IN ('queued', 'running')
                    AND (other.id < job.id OR other.state = 'running')))
              AND project = COALESCE($3, project) AND \(JobQueue.isActive("job"))
              AND NOT EXISTS (
                  SELECT 1 FROM version v JOIN erasure_file f
                  ON f.kind = 'export' AND f.name = v.digest || '/' || job.export_name WHERE v.id = job.version)
              AND NOT EXISTS (
                  SELECT 1 FROM job earlier
                  WHERE earlier.version = job.version AND earlier.id < job.id
                    AND earlier.export_name = job.export_name AND earlier.state IN ('queued', 'running'))
            ORDER BY id LIMIT 1 \(dialect.forUpdateSkippingLocked)
            """, at, at.advanced(by: JobRules.maxDelay), project)?.decode(JobID.self, JobState.self, Int.self)
    }
}
