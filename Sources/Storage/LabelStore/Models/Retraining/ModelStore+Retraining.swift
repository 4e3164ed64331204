package import QuorumCore
package import ServiceRecords

/// How far a project is from its next `training.ready` event.
package struct Retraining: Sendable, Hashable {
    package static let defaultThreshold = 100
    package static let thresholdRange = 1...10_000_000

    /// The latest model, if any has made a prediction.
    package let model: ModelDebut?
    /// The labels that people gave or changed since that model's first prediction; without a model, all of theirs.
    package let labels: Int
    /// What `labels` was at the last event; 0 if there has been none since the model.
    let announced: Int
    /// The number of new labels that causes an event.
    package let threshold: Int
    /// Whether an active webhook subscribes to the event.
    package let hasWebhook: Bool

    /// The labels since the last event or the latest model, whichever is later.
    package var newLabels: Int { max(labels - announced, 0) }

    fileprivate var isReady: Bool { hasWebhook && newLabels >= threshold }
    /// Labels were erased or withdrawn since the last event. Those that follow must not have to make up for them.
    fileprivate var hasShrunk: Bool { labels < announced }
}

extension ModelStore {
    /// - Complexity: Independent of the number of labels.
    package func retraining(of project: ProjectID) async throws(StoreError) -> Retraining {
        try await read { (db) throws(StoreError) in try db.retraining(of: project) }
    }

    package func setRetrainingThreshold(
        _ threshold: Int, of project: ProjectID, by manager: UserID, at: Timestamp
    ) async throws(StoreError) {
        try await write { (db) throws(StoreError) in
            guard try db.lockRetraining(of: project).threshold != threshold else { return }
            try db.run("UPDATE retraining SET threshold = $2 WHERE project = $1", project, threshold)
            db.audit(
                "retraining.changed", "project \(project)", detail: "every \(threshold) labels", by: manager, at: at)
        }
    }

    /// Queues `training.ready` for each project that has enough new labels and a webhook for them.
    ///
    /// Checking here keeps answers from waiting for one another on a project's counter. Any number of processes can call
    /// it, because an event is queued under a lock, in the transaction that marks its labels as announced.
    package func announceNewLabels(at: Timestamp) async throws(StoreError) {
        let due = try await read { (db) throws(StoreError) in
            var due: [ProjectID] = []
            for project in try db.projects(subscribedTo: .trainingReady) {
                let status = try db.retraining(of: project)
                if status.isReady || status.hasShrunk { due.append(project) }
            }
            return due
        }
        for project in due {
            try await write { (db) throws(StoreError) in try db.announceNewLabels(in: project, at: at) }
        }
    }
}

extension ModelStore.Transaction {
    fileprivate func announceNewLabels(in project: ProjectID, at: Timestamp) throws(StoreError) {
        let status = try lockRetraining(of: project)
        guard status.isReady || status.hasShrunk else { return }
        try run(
            "UPDATE retraining SET model = $2, announced = $3 WHERE project = $1", project, status.model?.id ?? 0,
            status.labels)
        guard status.isReady else { return }
        let data = WebhookEventData().with("model", status.model?.name).with("labels", Int64(status.labels))
            .with("new_labels", Int64(status.newLabels)).with("threshold", Int64(status.threshold))
        try enqueueWebhookEvent(.trainingReady, in: project, data, at: at)
    }

    fileprivate func lockRetraining(of project: ProjectID) throws(StoreError) -> Retraining {
        try run("INSERT INTO retraining (project) VALUES ($1) ON CONFLICT (project) DO NOTHING", project)
        _ = try first("SELECT 1 FROM retraining WHERE project = $1 \(dialect.forUpdate)", project)
        return try retraining(of: project)
    }

    fileprivate func retraining(of project: ProjectID) throws(StoreError) -> Retraining {
        let model = try latestModel(of: project)
        let (labels, announced, threshold) = try one(
            """
            SELECT (SELECT CAST(SUM(labels) AS BIGINT) FROM training_tally WHERE project = $1 AND model = $2),
                (SELECT announced FROM retraining WHERE project = $1 AND model = $2),
                (SELECT threshold FROM retraining WHERE project = $1)
            """, project, model?.id ?? 0
        ).decode(Int?.self, Int?.self, Int?.self)
        // A label decided while a model's first prediction is being committed counts for the model before. If it is
        // withdrawn, it is subtracted from the new one, so the sum can be negative.
        return try Retraining(
            model: model, labels: max(labels ?? 0, 0), announced: announced ?? 0,
            threshold: threshold ?? Retraining.defaultThreshold, hasWebhook: isSubscribed(project, to: .trainingReady))
    }
}
