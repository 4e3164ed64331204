internal import Consensus
package import QuorumCore
package import ServiceRecords

/// The number of tasks per transaction.
private let batchSize = ProjectOperation.batchSize(usually: 256)

/// What one attempt at training works on, from one snapshot.
package struct TrainingData: Sendable {
    let claim: TrainingClaim
    let lastRelabeling: Int64
    package let project: Project
    package let model: BuiltInModel
    package let sample: LabeledSample
    /// The labels that people gave outside the sample, oldest first.
    package fileprivate(set) var examples: [(task: TaskID, label: String)] = []
    /// The tasks that get a prediction: those that nobody has begun, and the sample.
    package fileprivate(set) var targets: [TaskID] = []
    /// Changes if training would give other predictions, other than for fewer tasks.
    package fileprivate(set) var digest = ""
}

/// A prediction of the built-in model.
package struct TaskPrediction: Sendable {
    let task: TaskID
    package let label: String
    package let key: String
    let score: Double
    let uncertainty: PredictionUncertainty

    package init(task: TaskID, label: String, key: String, score: Double, uncertainty: PredictionUncertainty) {
        self.task = task
        self.label = label
        self.key = key
        self.score = score
        self.uncertainty = uncertainty
    }
}

/// The methods that write throw `.stale` if the claim has ended, or if the questions, labels or sample have changed.
extension ModelStore {
    /// - Parameter maxExamples: Of more labels, only the latest are kept.
    package func trainingData(for claim: TrainingClaim, maxExamples: Int) async throws(StoreError) -> TrainingData {
        try await read { (db) throws(StoreError) in
            let project = try db.project(claim.project)
            guard let model = try db.builtInModel(of: project.id), let sample = try db.labeledSample(of: project.id),
                try db.operations(of: project.id).isEmpty
            else { throw .staleSettings }
            var data = TrainingData(
                claim: claim, lastRelabeling: try db.lastRelabeling(in: project.id), project: project, model: model,
                sample: sample)
            let labels = try db.projectLabels(of: project.id)
            let isUsable = "t.project = $1 AND t.discarded = 0 AND t.gold = 0 AND NOT \(Privacy.isPrivate)"
            data.examples = try db.all(
                """
                SELECT t.id, d.label FROM task t CROSS JOIN consensus d
                WHERE \(isUsable) AND t.state = 'settled' AND NOT \(RandomSample.hasTask) AND d.task = t.id
                    AND d.method <> '\(ConsensusLabel.predicted)'
                ORDER BY d.decided_at DESC, t.id DESC LIMIT $2
                """, project.id, maxExamples
            ).decodeAll(TaskID.self, String.self).reversed().filter { labels.areCurrent(in: $1, of: project.question) }
                .map { (task: $0, label: $1) }
            data.targets = try db.fetchAll(
                "SELECT t.id FROM task t WHERE \(isUsable) AND t.state = 'open' AND t.turn IS NULL AND NOT \(RandomSample.hasTask)",
                project.id)
            data.targets += sample.members.map(\.task)
            data.targets.sort()
            var digest = NetstringDigest()
            try digest.add(
                model.features.rawValue, project.form.withoutWording.storedJSON ?? "", String(sample.settings.revision),
                String(db.fetchOne("SELECT COALESCE(MAX(chunk), 0) FROM task WHERE project = $1", project.id) as Int64),
                String(db.fetchOne("SELECT COUNT(undone_at) FROM acceptance WHERE project = $1", project.id) as Int64))
            for (task, label) in data.examples { digest.add(task.description, label) }
            data.digest = digest.hexadecimal
            return data
        }
    }

    /// Erased and private tasks are missing.
    package func fields(of tasks: [TaskID], in form: Form) async throws(StoreError) -> [TaskID: TaskFields] {
        try await read { (db) throws(StoreError) in
            var fields: [TaskID: TaskFields] = [:]
            for row in try db.query(
                tasks,
                {
                    """
                    SELECT t.id, c.text, c.metadata, \(TextPair.columns) FROM task t JOIN chunk c ON c.id = t.chunk
                    WHERE t.id IN \($0) AND NOT \(Privacy.isPrivate)
                    """
                })
            {
                let (task, text, metadata, pair) = try row.decode(
                    TaskID.self, String?.self, String?.self, TextPair?.self)
                fields[task] = TaskFields(of: form, text: text, metadata: metadata, pair: pair)
            }
            return fields
        }
    }

    /// Returns the stored embeddings of those tasks whose texts still have the given stamp.
    package func vectors(of stamps: [TaskID: String]) async throws(StoreError) -> [TaskID: String] {
        try await read { (db) throws(StoreError) in
            var vectors: [TaskID: String] = [:]
            for row in try db.query(
                Array(stamps.keys), { "SELECT task, stamp, vector FROM task_vector WHERE task IN \($0)" })
            {
                let (task, stamp, vector) = try row.decode(TaskID.self, String.self, String.self)
                if stamps[task] == stamp { vectors[task] = vector }
            }
            return vectors
        }
    }

    package func store(_ vectors: [TaskID: (stamp: String, vector: String)], for data: TrainingData)
        async throws(StoreError)
    {
        try await write(for: data) { (db) throws(StoreError) in
            let tasks = try db.existingTasks(among: Array(vectors.keys))
            _ = try db.query(Array(tasks)) { "DELETE FROM task_vector WHERE task IN \($0)" }
            try db.insert(
                vectors.filter { tasks.contains($0.key) }.map { [$0.sql, $1.stamp.sql, $1.vector.sql] },
                into: "task_vector", ["task", "stamp", "vector"])
        }
    }

    /// Stores predictions under the claim's version, and reorders their tasks. At most `trainingBatchSize` at a time.
    package func store(_ predictions: [TaskPrediction], for data: TrainingData, at: Timestamp) async throws(StoreError)
    {
        let model = BuiltInModel.name(of: data.claim.attempt)
        try await write(for: data) { (db) throws(StoreError) in
            let project = try db.project(data.project.id)
            let tasks = try db.existingTasks(among: predictions.map(\.task))
            let kept = predictions.filter { tasks.contains($0.task) }
            try db.insert(
                kept.map { (each) -> [SQLValue] in
                    [
                        each.task.sql, model.sql, each.label.sql, each.key.sql, each.score.sql,
                        each.uncertainty.entropy.sql, each.uncertainty.margin.sql, at.sql,
                    ]
                }, into: "prediction",
                ["task", "model", "label", "answer_key", "score", "entropy", "margin", "created_at"])
            try db.reposition(kept.map { ($0.task, $0.uncertainty) }, in: project)
        }
    }

    package static var trainingBatchSize: Int { batchSize }

    /// Replaces the learning curve.
    ///
    /// - Parameter isNewVersion: Whether all predictions of the claim's version have been stored.
    package func finishTraining(
        _ data: TrainingData, curve: [BuiltInModel.Point], isNewVersion: Bool, at: Timestamp
    ) async throws(StoreError) {
        let project = data.project.id
        try await write(for: data) { (db) throws(StoreError) in
            try db.run("DELETE FROM classifier_curve WHERE project = $1", project)
            try db.insert(
                curve.map { (point) -> [SQLValue] in
                    [
                        project.sql, point.labels.sql, point.compared.sql, point.matched.sql,
                        point.interval.lowerBound.sql, point.interval.upperBound.sql,
                    ]
                }, into: "classifier_curve", ["project", "labels", "compared", "matched", "low", "high"])
            guard isNewVersion else { return }
            try db.run(
                "UPDATE classifier SET version = attempt, sample_revision = $2, inputs = $3, trained_at = $4 WHERE project = $1",
                project, data.sample.settings.revision, data.digest, at)
        }
    }

    /// Deletes the predictions of earlier versions, except those that an offer, an acceptance or a frozen version needs.
    package func removeOutdatedPredictions(after data: TrainingData) async throws(StoreError) {
        let project = data.project.id
        var cursor = TaskID(0)
        while true {
            let after = cursor
            let tasks = try await read { (db) throws(StoreError) in
                try db.taskIDs(in: project, after: after, limit: batchSize)
            }
            guard let last = tasks.last else { return }
            try await write(for: data) { (db) throws(StoreError) in
                let kept = try db.keptBuiltInModels(in: project)
                _ = try db.query(tasks, after: [kept.first ?? "", kept.last ?? ""]) {
                    """
                    DELETE FROM prediction WHERE task IN \($0) AND \(BuiltInModel.wrote("prediction")) AND model NOT IN ($1, $2)
                        AND NOT EXISTS (SELECT 1 FROM acceptance_task x WHERE x.prediction = prediction.id \(Dialect.perRow))
                        AND NOT EXISTS (SELECT 1 FROM version_prediction v WHERE v.prediction = prediction.id \(Dialect.perRow))
                        AND NOT EXISTS (SELECT 1 FROM offer_prediction k CROSS JOIN offer f
                            WHERE k.prediction = prediction.id AND f.id = k.offer AND \(Offer.isAccepted) \(Dialect.perRow))
                    """
                }
            }
            cursor = last
        }
    }

    private func write(
        for data: TrainingData, _ body: @escaping @Sendable (Transaction) throws(StoreError) -> Void
    ) async throws(StoreError) {
        try await writeUnmarked { (db) throws(StoreError) in
            let project = try db.lockProjectSettings(data.project.id)
            guard project.form.withoutWording == data.project.form.withoutWording,
                try db.lastRelabeling(in: project.id) == data.lastRelabeling,
                try db.randomSample(of: project.id)?.revision == data.sample.settings.revision,
                try db.exists(
                    "SELECT 1 FROM classifier k WHERE k.project = $1 AND k.attempt = $2 AND \(ModelRun.isProjectActive("k"))",
                    project.id, data.claim.attempt)
            else { throw .staleSettings }
            try body(db)
        }
    }
}

extension ModelStore.Transaction {
    /// Locks the tasks that have not been erased.
    fileprivate func existingTasks(among tasks: [TaskID]) throws(StoreError) -> Set<TaskID> {
        try Set(
            query(tasks.sorted()) { "SELECT id FROM task WHERE id IN \($0) ORDER BY id \(dialect.forUpdate)" }
                .decodeAll(TaskID.self))
    }
}
