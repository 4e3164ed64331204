package import QuorumCore
package import ServiceRecords

/// What one model has predicted for a sample.
package struct SamplePredictions: Sendable {
    /// The latest for each task.
    package fileprivate(set) var latest: [TaskID: Prediction] = [:]
    /// The tasks whose prediction could not be accepted, because it leaves out a question or has a retired label.
    package fileprivate(set) var partial: Set<TaskID> = []
    /// The tasks that were sent to the model, which had no answer.
    package fileprivate(set) var unanswered: Set<TaskID> = []
    /// Whether labels of the sample existed before the model did, as far as Quorum can tell.
    package fileprivate(set) var mayKnowLabels = true
    /// The prediction with which the model last began to replace its earlier ones. Those are another model's.
    package fileprivate(set) var firstCurrent = PredictionID(0)
    /// The time since which the model has answered as it does now, or nil if that is not known.
    fileprivate(set) var knownSince: Timestamp?

    /// SQL condition: `task t` had an answer or a decision at a time.
    static func wasBegun(at time: String) -> String {
        """
        (EXISTS (SELECT 1 FROM annotation a WHERE a.task = t.id AND a.submitted_at <= \(time) \(Dialect.perRow))
         OR EXISTS (SELECT 1 FROM adjudication o WHERE o.task = t.id AND o.created_at <= \(time) \(Dialect.perRow)))
        """
    }
}

extension ModelStore {
    /// Returns a model's predictions for the sample, without looking for `firstCurrent`.
    package func samplePredictions(by model: String, in project: Project) async throws(StoreError) -> SamplePredictions
    {
        try await read { (db) throws(StoreError) in
            try db.samplePredictions(by: model, in: project, findsFirstCurrent: false)
        }
    }
}

extension ProjectReading {
    /// - Parameter findsFirstCurrent: Whether to look for `firstCurrent`, which reads all of the model's predictions.
    func samplePredictions(
        by model: String, in project: Project, findsFirstCurrent: Bool = true
    ) throws(StoreError) -> SamplePredictions {
        let ofSample = "t.project = $1 AND \(RandomSample.hasTask)"
        var found = SamplePredictions()
        // A model that changes its mind about a task is another model from then on.
        var knownSince: Timestamp? = try fetchFirst(
            "SELECT predicted_at FROM model_debut WHERE project = $1 AND name = $2", project.id, model)
        for row in try all(
            """
            SELECT \(Prediction.columns), p.created_at FROM task t CROSS JOIN prediction p
            WHERE \(ofSample) AND p.task = t.id AND p.model = $2 ORDER BY t.id, p.id
            """, project.id, model)
        {
            let (prediction, createdAt) = try row.decode(Prediction.self, Timestamp.self)
            if found.latest.updateValue(prediction, forKey: prediction.task) != nil {
                knownSince = knownSince.map { max($0, createdAt) }
            }
        }
        if findsFirstCurrent, !BuiltInModel.isReserved(model) {
            let first: PredictionID? = try fetchFirst(
                """
                SELECT MAX(p.id) FROM task t CROSS JOIN prediction p WHERE t.project = $1 AND p.task = t.id AND p.model = $2
                GROUP BY t.id HAVING COUNT(*) > 1 ORDER BY COUNT(*) DESC, MAX(p.id) LIMIT 1
                """, project.id, model)
            if let first { found.firstCurrent = first }
        }
        let labels = try projectLabels(of: project.id)
        for (task, prediction) in found.latest
        where try !isAcceptable(prediction.label, for: task, in: project, labels: labels) {
            found.partial.insert(task)
        }
        found.unanswered = try Set(
            all(
                """
                SELECT t.id FROM task t CROSS JOIN model_task m
                WHERE \(ofSample) AND m.task = t.id AND m.model = $2 AND m.outcome IN ('empty', 'failed')
                """, project.id, model
            ).decodeAll(TaskID.self))
        if let version = BuiltInModel.version(named: model) {
            found.mayKnowLabels = try !exists(
                """
                SELECT 1 FROM classifier k JOIN random_sample r ON r.project = k.project
                WHERE k.project = $1 AND k.version = $2 AND k.sample_revision = r.revision
                """, project.id, version)
        } else if let knownSince {
            found.knownSince = knownSince
            found.mayKnowLabels = try exists(
                "SELECT 1 FROM task t WHERE \(ofSample) AND \(SamplePredictions.wasBegun(at: "$2")) LIMIT 1",
                project.id,
                knownSince)
        }
        return found
    }
}
