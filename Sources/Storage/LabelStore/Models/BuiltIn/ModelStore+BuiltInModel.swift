package import QuorumCore
package import ServiceRecords

/// A worker's claim on one attempt at training. The attempt's number is also that of the version which it may write.
package struct TrainingClaim: Sendable {
    package let project: ProjectID
    package let attempt: Int

    package init(project: ProjectID, attempt: Int) { (self.project, self.attempt) = (project, attempt) }
}

extension ModelStore {
    /// Returns nil unless the project uses it.
    package func builtInModel(of project: ProjectID) async throws(StoreError) -> BuiltInModel? {
        try await read { (db) throws(StoreError) in try db.builtInModel(of: project) }
    }

    /// The number of labels outside the sample that the built-in model's first training needs.
    package func minLabelsOfBuiltInModel(in project: ProjectID) async throws(StoreError) -> Int {
        let thresholds: [Int] = try await readAll("SELECT threshold FROM retraining WHERE project = $1", project)
        return BuiltInModel.minLabels(retrainingAfter: thresholds.first ?? Retraining.defaultThreshold)
    }

    /// Turns the built-in model on, or has it train now. Turning it on also draws a sample if there is none, and serves
    /// the tasks with the smallest margin first.
    ///
    /// - Throws: `.conflict` if the project has nothing that it can learn.
    package func startBuiltInModel(
        with features: BuiltInModel.Features, in id: ProjectID, by manager: UserID, at: Timestamp
    ) async throws(StoreError) {
        let form = try await read { (db) throws(StoreError) in try db.project(id).form }
        guard !form.singleLabelQuestions.isEmpty, !form.textFields.isEmpty else {
            throw StoreError(
                .conflict,
                "The built-in model needs texts and a question with one label or rating; connect another model instead."
            )
        }
        try await drawSample(SampleRequest(), in: id, by: manager, at: at)
        try await write { (db) throws(StoreError) in
            try db.lockProject(id)
            let wasActive = try db.exists("SELECT 1 FROM classifier WHERE project = $1 AND is_active = 1", id)
            try db.run(
                """
                INSERT INTO classifier (project, features, is_active, is_requested) VALUES ($1, $2, 1, 1)
                ON CONFLICT (project) DO UPDATE
                SET features = excluded.features, is_active = 1, is_requested = 1, failure = NULL
                """, id, features.rawValue)
            guard !wasActive else { return }
            if try !db.project(id).dispatch.order.isByPrediction {
                try db.run("UPDATE project SET task_order = 'margin' WHERE id = $1", id)
                try db.enqueue(.ordering, 0, in: id)
            }
            db.audit("classifier.started", "project \(id)", detail: features.rawValue, by: manager, at: at)
        }
        try await OperationStore(database: database).finish(in: id, at: at)
    }

    /// Ends the training. Its predictions, the order and the sample stay.
    package func stopBuiltInModel(in project: ProjectID, by manager: UserID, at: Timestamp) async throws(StoreError) {
        try await write { (db) throws(StoreError) in
            let stopped = try db.run(
                """
                UPDATE classifier SET is_active = 0, attempt = attempt + 1, leased_until = NULL
                WHERE project = $1 AND is_active = 1
                """, project)
            guard stopped == 1 else { throw StoreError(.notFound, "The project does not use the built-in model.") }
            db.audit("classifier.stopped", "project \(project)", by: manager, at: at)
        }
    }

    /// Claims the project whose model has waited longest for training, if any is due.
    package func claimTraining(for lease: Duration, at: Timestamp) async throws(StoreError) -> TrainingClaim? {
        let projects: [ProjectID] = try await readAll(
            """
            SELECT k.project FROM classifier k WHERE k.is_active = 1 AND \(ModelRun.isProjectActive("k"))
                AND NOT EXISTS (SELECT 1 FROM operation o WHERE o.project = k.project OR o.kind = 'copy' AND o.subject = k.project)
            ORDER BY COALESCE(k.trained_at, 0)
            """)
        for project in projects {
            // A lease that has ended is that of a worker that died. One that ends too late means that the clock was set back.
            guard let model = try await builtInModel(of: project),
                model.leasedUntil.map({ $0 <= at || $0 > at.advanced(by: JobRules.maxDelay) }) ?? model.isDue
            else { continue }
            let attempt: Int? = try await write { (db) throws(StoreError) in
                try db.fetchFirst(
                    """
                    UPDATE classifier SET attempt = attempt + 1, leased_until = $2, is_requested = 0, seen_labels = $3,
                        seen_sample = $4, progress = 0
                    WHERE project = $1 AND is_active = 1 AND COALESCE(leased_until, 0) = $5 RETURNING attempt
                    """, project, at.advanced(by: lease), model.labels, model.sampleLabels,
                    model.leasedUntil?.milliseconds ?? 0)
            }
            if let attempt { return TrainingClaim(project: project, attempt: attempt) }
        }
        return nil
    }

    /// - Returns: Whether the claim is still held.
    package func renew(_ claim: TrainingClaim, for lease: Duration, at: Timestamp) async throws(StoreError) -> Bool {
        try await writeStatement(
            "UPDATE classifier SET leased_until = $3 WHERE project = $1 AND attempt = $2 AND leased_until IS NOT NULL",
            claim.project, claim.attempt, at.advanced(by: lease)) == 1
    }

    /// - Parameter share: From 0 to 1.
    package func recordProgress(_ share: Double, of claim: TrainingClaim) async throws(StoreError) {
        try await writeStatement(
            "UPDATE classifier SET progress = $3 WHERE project = $1 AND attempt = $2", claim.project, claim.attempt,
            share)
    }

    package func holdsLease(_ claim: TrainingClaim) async throws(StoreError) -> Bool {
        try await readExists(
            "SELECT 1 FROM classifier WHERE project = $1 AND attempt = $2", claim.project, claim.attempt)
    }

    /// - Parameter isInterrupted: Whether to train again as soon as possible.
    package func release(
        _ claim: TrainingClaim, failure: BuiltInModel.Failure? = nil, isInterrupted: Bool = false
    ) async throws(StoreError) {
        try await writeStatement(
            """
            UPDATE classifier SET leased_until = NULL, failure = $3 \(isInterrupted ? ", is_requested = 1" : "")
            WHERE project = $1 AND attempt = $2
            """, claim.project, claim.attempt, failure?.rawValue)
    }
}

extension ModelStore.Transaction {
    /// - Complexity: O(*n*) for the *n* tasks of the sample.
    func builtInModel(of project: ProjectID) throws(StoreError) -> BuiltInModel? {
        guard
            var model: BuiltInModel = try fetchFirst(
                "SELECT \(BuiltInModel.columns) FROM classifier WHERE project = $1 AND is_active = 1", project)
        else { return nil }
        let (labels, threshold, sampleLabels, undecided) = try one(
            """
            SELECT (SELECT CAST(SUM(labels) AS BIGINT) FROM training_tally WHERE project = $1),
                (SELECT threshold FROM retraining WHERE project = $1),
                COUNT(CASE WHEN t.state = 'settled' AND t.gold = 0 THEN 1 END),
                COUNT(CASE WHEN \(LockedTask.isUndecided) THEN 1 END)
            FROM task t WHERE t.project = $1 AND \(RandomSample.hasTask)
            """, project
        ).decode(Int?.self, Int?.self, Int.self, Int.self)
        model.labels = max(0, (labels ?? 0) - sampleLabels)
        model.threshold = threshold ?? Retraining.defaultThreshold
        (model.sampleLabels, model.isSampleComplete) = (sampleLabels, undecided == 0)
        model.curve = try all(
            "SELECT labels, compared, matched, low, high FROM classifier_curve WHERE project = $1 ORDER BY labels",
            project
        ).decodeAll { (row) throws(StoreError) in
            try BuiltInModel.Point(
                labels: row.next(), compared: row.next(), matched: row.next(),
                interval: row.next(Double.self)...row.next(Double.self))
        }
        return model
    }

    /// The versions whose predictions are kept: the latest, and that of the latest offer for any of them.
    func keptBuiltInModels(in project: ProjectID) throws(StoreError) -> [String] {
        let (version, offered) = try one(
            """
            SELECT (SELECT version FROM classifier WHERE project = $1),
                (SELECT f.model FROM offer f WHERE f.project = $1 AND \(BuiltInModel.wrote("f")) ORDER BY f.id DESC LIMIT 1)
            """, project
        ).decode(Int?.self, String?.self)
        return [version.map(BuiltInModel.name), offered].compactMap(\.self)
    }
}
