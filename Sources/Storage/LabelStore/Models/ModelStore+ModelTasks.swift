internal import Consensus
package import QuorumCore
package import ServiceRecords

/// A task that a model has not answered yet.
package struct UnpredictedTask: Sendable {
    package let id: TaskID
    package let chunk: Chunk
    package let language: String?
    package let detectedLanguage: String?
}

/// What became of a task that was sent to a model.
package enum ModelTaskOutcome: Sendable {
    /// - Parameter timing: In seconds of the task's chunk.
    case predicted(
        label: String, score: Double?, words: [WordConfidence], timing: [TimedText], reason: PredictionReason?)
    case empty
    /// It got no words, because nobody speaks in it. It counts as empty too.
    case silent
    case failed(ModelProblem)
}

/// Selects the tasks that a run still has to send.
package struct UnpredictedTasks: Sendable {
    fileprivate let run: ModelRun
    /// The name of the run's predictions.
    fileprivate let model: String
    /// The version that the run began with, if the judge's instructions have changed since.
    fileprivate let earlierVersion: String?

    /// SQL from `FROM` on, for `arguments(after:)`.
    fileprivate static func sql(_ condition: String) -> String {
        """
        FROM task t CROSS JOIN chunk c CROSS JOIN source s
        WHERE t.project = $1 AND \(condition) AND t.id > $2 AND c.id = t.chunk AND s.id = c.source
            AND \(VersionExample.hasContent) AND NOT \(Privacy.isWithheld)
            AND NOT EXISTS (SELECT 1 FROM model_task m WHERE m.task = t.id AND (m.model IN ($3, $4) OR m.run = $5))
            AND NOT EXISTS (SELECT 1 FROM prediction p WHERE p.task = t.id AND p.model IN ($3, $4)
                            AND p.id > s.last_outdated_prediction)
            AND NOT \(LinkedCaptions.keepDraft(ofSource: "s.id", inRun: "$6"))
        """
    }

    fileprivate func arguments(after: TaskID) -> [any SQLConvertible] {
        [run.project, after, model, earlierVersion ?? model, earlierVersion == nil ? ModelRunID(0) : run.id, run.id]
    }
}

extension ModelStore {
    /// Selects the tasks of a run's scope that the model has neither been sent nor predicted.
    ///
    /// If a judge's instructions change under way, the run goes on with the tasks that it had left. Only a new run sends
    /// the others again, so an edit never raises the cost of a run.
    ///
    /// - Parameter model: The name of the run's predictions.
    package func unpredictedTasks(of run: ModelRun, by model: String) async throws(StoreError) -> UnpredictedTasks {
        try await read { (db) throws(StoreError) in
            var earlierVersion: String?
            if let first = run.firstModel, let current = try db.judgeVersion(named: model, in: run.project),
                try (db.judgeVersion(named: first, in: run.project)?.judge ?? first) == current.judge
            {
                earlierVersion = first
            }
            return UnpredictedTasks(run: run, model: model, earlierVersion: earlierVersion)
        }
    }

    package func count(_ selection: UnpredictedTasks, after: TaskID) async throws(StoreError) -> Int {
        try await read { (db) throws(StoreError) in
            try selection.run.scope.conditions.map { (condition) throws(StoreError) in
                try db.query("SELECT COUNT(*) \(UnpredictedTasks.sql(condition))", selection.arguments(after: after))
                    .decodeAll(Int.self)[0]
            }.reduce(0, +)
        }
    }

    /// Returns a page of the selected tasks, by ID.
    package func page(
        of selection: UnpredictedTasks, onlySample: Bool, after: TaskID, limit: Int
    ) async throws(StoreError) -> [UnpredictedTask] {
        try await read { (db) throws(StoreError) in
            var tasks: [UnpredictedTask] = []
            for condition in onlySample ? [RunScope.sample] : selection.run.scope.conditions {
                tasks += try db.query(
                    """
                    SELECT t.id, \(Chunk.columns), s.language, s.detected_language
                    \(UnpredictedTasks.sql(condition))
                    ORDER BY t.id LIMIT $7
                    """, selection.arguments(after: after) + [limit]
                ).decodeAll { (row) throws(StoreError) in
                    try UnpredictedTask(
                        id: row.next(), chunk: row.next(), language: row.next(), detectedLanguage: row.next())
                }
            }
            return Array(tasks.sorted { $0.id < $1.id }.prefix(limit))
        }
    }

    /// Records that tasks are about to be sent, and adds the request's estimate to the run.
    ///
    /// - Returns: The tasks that have left the run's scope. Unless it is empty, nothing was recorded.
    /// - Throws: `.stale` if the claim is no longer valid, or if the project's possible answers have changed.
    package func willSend(
        _ tasks: [TaskID], to model: String, charging estimate: ModelUsage, under claim: ModelRunClaim
    ) async throws(StoreError) -> Set<TaskID> {
        try await write { (db) throws(StoreError) in
            // Lock order: project, tasks, run. Predictions among outdated labels would be paid for in vain.
            let asked = claim.project
            guard try db.isValid(claim), case let current = try db.lockProjectSettings(claim.run.project),
                current.answers == asked.answers,
                current.form.withoutWording.storedJSON == asked.form.withoutWording.storedJSON
            else { throw claim.stopped }
            let waiting = try db.query(tasks) {
                "SELECT t.id FROM task t WHERE t.id IN \($0) AND \(claim.run.scope.hasTask) \(db.dialect.forKeyShare)"
            }.decodeAll(TaskID.self)
            let obsolete = Set(tasks).subtracting(waiting)
            guard obsolete.isEmpty else { return obsolete }
            try db.insert(
                tasks.map { [$0.sql, model.sql, claim.run.project.sql, claim.run.id.sql, "sent".sql] },
                into: "model_task", ["task", "model", "project", "run", "outcome"])
            try db.charge(estimate, to: claim)
            return []
        }
    }

    /// Stores a response. That works even if the claim has ended, because the response is paid for. Repeating
    /// the call changes nothing.
    ///
    /// - Parameters:
    ///   - outcomes: One for each task, or nil if the tasks are still to be sent.
    ///   - correction: What the request used, minus its estimate.
    package func didSend(
        _ tasks: [TaskID], to model: String, outcomes: [ModelTaskOutcome]?, correction: ModelUsage,
        under claim: ModelRunClaim, at: Timestamp
    ) async throws(StoreError) {
        try await write { (db) throws(StoreError) in
            // Lock order: project, tasks, run.
            let project = try db.lockProjectSettings(claim.run.project)
            _ = try db.lockTasks(tasks)
            // Tasks are missing here if they were erased, or if another worker has given up on them.
            let sentTasks = try db.query(tasks, after: [model, claim.run.id]) {
                "DELETE FROM model_task WHERE model = $1 AND run = $2 AND outcome = 'sent' AND task IN \($0) RETURNING task"
            }.decodeAll(TaskID.self)
            guard !sentTasks.isEmpty else { return }
            if let outcomes {
                let answered = zip(tasks, outcomes).filter { task, _ in sentTasks.contains(task) }
                try db.record(answered, of: model, run: claim.run.id, in: project, at: at)
            }
            try db.charge(correction, to: claim)
        }
    }

    /// Returns the audio of a task while it is being sent under the token, and otherwise nil.
    package func audio(of task: TaskID, forModelWith tokenHash: String) async throws(StoreError) -> AudioSpan? {
        try await read { (db) throws(StoreError) in
            let content: ChunkContent? = try db.fetchFirst(
                """
                SELECT \(ChunkContent.columns) FROM model_task m JOIN model_run r ON r.id = m.run
                JOIN task t ON t.id = m.task JOIN chunk c ON c.id = t.chunk
                WHERE m.task = $1 AND m.outcome = 'sent' AND r.audio_token_hash = $2
                """, task, tokenHash)
            return if case .audio(let span) = content { span } else { nil }
        }
    }
}

extension ModelStore.Transaction {
    fileprivate func charge(_ usage: ModelUsage, to claim: ModelRunClaim) throws(StoreError) {
        guard usage != .zero else { return }
        try run(
            """
            UPDATE model_run SET requests = requests + $2, audio_seconds = audio_seconds + $3,
                input_tokens = input_tokens + $4, output_tokens = output_tokens + $5, cost = cost + $6
            WHERE id = $1
            """, claim.run.id, usage.requests, usage.audioSeconds, usage.inputTokens, usage.outputTokens,
            claim.model.settings.prices.cost(of: usage))
    }

    fileprivate func record(
        _ outcomes: [(TaskID, ModelTaskOutcome)], of model: String, run id: ModelRunID, in project: Project,
        at: Timestamp
    ) throws(StoreError) {
        var items: [ValidatedItem] = []
        var rows: [[SQLValue]] = []
        var failed = 0
        var silent = 0
        for (task, outcome) in outcomes {
            var name = "empty"
            var problem: ModelProblem?
            switch outcome {
            case .empty: break
            case .silent: silent += 1
            case .failed(let reason): problem = reason
            case .predicted(let label, let score, let words, let timing, let reason):
                // This is the model's best answer, so a score below chance does not mean that it is sure of another.
                let choices = (project.form.plainQuestion?.schema ?? project.answers).choices
                let uncertainty = score.map {
                    PredictionUncertainty(score: max($0, 1 / Double(choices)), among: choices)
                }
                let prediction = NewPrediction(
                    model: model, label: label, score: score, uncertainty: uncertainty, words: words, reason: reason)
                do throws(StoreError) {
                    // The project's labels may have changed since the request was made.
                    var seenItems = SeenItems()
                    let item = ImportedItem(row: 0, reference: .task(task), content: nil, predictions: [prediction])
                    try _ = label.sql.validated()
                    items += try validated([item], in: project, &seenItems)
                    try add(Timing(timing, from: .model), to: task, isRelative: true)
                    name = "predicted"
                } catch {
                    guard error.code == .invalid else { throw error }
                    problem = ModelProblem(.invalidResponse, detail: error.message.text)
                }
            }
            if problem != nil {
                name = "failed"
                failed += 1
            }
            rows.append([
                task.sql, model.sql, project.id.sql, id.sql, name.sql, (problem?.code.rawValue).sql,
                (problem?.status).sql, (problem?.detail).sql,
            ])
        }
        var counts = ImportCounts()
        try addPredictions(of: items, in: project, &counts, at: at)
        try insert(
            rows, into: "model_task",
            ["task", "model", "project", "run", "outcome", "problem", "problem_status", "problem_detail"])
        try run(
            """
            UPDATE model_run SET predicted = predicted + $2, empty = empty + $3, failed = failed + $4,
                silent = silent + $5
            WHERE id = $1
            """,
            id, items.count, rows.count - items.count - failed, failed, silent)
        // A response that was already on its way does not end the wait that another request was told to keep.
        try run("UPDATE model_run SET \(ModelRun.noProblem) WHERE id = $1 AND retry_at <= $2", id, at)
    }
}
