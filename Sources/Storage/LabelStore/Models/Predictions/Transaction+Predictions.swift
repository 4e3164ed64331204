internal import QuorumCore
internal import ServiceRecords

extension PredictionWriting {
    /// Adds predictions, skipping any that equal the model's latest one, and reorders unstarted tasks accordingly.
    ///
    /// A skipped prediction still leaves its reason, because a second row would look like a change of mind.
    func addPredictions(
        of items: [ValidatedItem], in project: Project, _ counts: inout ImportCounts, at: Timestamp
    ) throws(StoreError) {
        let predictedItems = items.filter { !$0.predictions.isEmpty }
        guard !predictedItems.isEmpty else { return }
        try convertPendingAnswers(to: predictedItems.compactMap(\.task), in: project)
        var latest = try lastPredictions(of: predictedItems.filter { !$0.isNew }.compactMap(\.task))
        // Drawing the sample has placed the new tasks as if they had no prediction.
        let hasSample = try randomSample(of: project.id) != nil
        var rows: [[SQLValue]] = []
        var newReasons: [PredictionID: String] = [:]
        var uncertainties: [TaskID: PredictionUncertainty] = [:]
        for item in predictedItems {
            guard let task = item.task else { throw StoreError(.corrupt, "A row that was just added is missing.") }
            for (prediction, key) in item.predictions {
                let reason = prediction.reason?.text
                if let last = latest[task]?[prediction.model], last.label == prediction.label,
                    last.score == prediction.score
                {
                    if let id = last.id, let reason { newReasons[id] = reason }
                    counts.predictionsPresent += 1
                    continue
                }
                latest[task, default: [:]][prediction.model] = ScoredLabel(
                    label: prediction.label, score: prediction.score)
                rows.append([
                    task.sql, prediction.model.sql, prediction.label.sql, key.sql, prediction.score.sql,
                    (prediction.uncertainty?.entropy).sql, (prediction.uncertainty?.margin).sql,
                    prediction.words.stored.sql, reason.sql, at.sql,
                ])
            }
            if !item.isNew || hasSample, let uncertainty = item.predictions.last?.prediction.uncertainty {
                uncertainties[task] = uncertainty
            }
        }
        try reposition(uncertainties.sorted { $0.key < $1.key }, in: project)
        try insert(
            rows, into: "prediction",
            ["task", "model", "label", "answer_key", "score", "entropy", "margin", "words", "reason", "created_at"])
        for (id, reason) in newReasons.sorted(by: { $0.key < $1.key }) {
            try run("UPDATE prediction SET reason = $2 WHERE id = $1 AND (reason IS NULL OR reason <> $2)", id, reason)
        }
        try recordDebuts(of: predictedItems.flatMap { $0.predictions.map(\.prediction.model) }, in: project.id, at: at)
        counts.predictions = rows.count
    }

    /// Returns each model's latest prediction for each task.
    private func lastPredictions(of tasks: [TaskID]) throws(StoreError) -> [TaskID: [String: ScoredLabel]] {
        var latest: [TaskID: [String: ScoredLabel]] = [:]
        let rows = try query(tasks) {
            "SELECT \(Prediction.columns) FROM prediction p WHERE p.task IN \($0) ORDER BY p.id"
        }
        for stored in try rows.decodeAll(Prediction.self) {
            latest[stored.task, default: [:]][stored.model] = ScoredLabel(
                id: stored.id, label: stored.label, score: stored.score)
        }
        return latest
    }

    /// Updates the dispatch positions of unstarted tasks (`turn IS NULL`) if the project orders by uncertainty. The
    /// sample keeps its random order.
    func reposition(_ tasks: [(TaskID, PredictionUncertainty)], in project: Project) throws(StoreError) {
        let moves = tasks.compactMap { task, uncertainty in project.dispatch.position(uncertainty).map { (task, $0) } }
        try update("task", set: "position", to: moves, where: "turn IS NULL AND position >= 0")
    }
}

extension Prediction: RowRecord {
    /// Columns of `prediction p`.
    static let columns: ColumnList = "p.id, p.task, p.model, p.label, p.answer_key, p.score"
    /// SQL for the score of `prediction p` that is compared with a threshold.
    static let thresholdScore = "COALESCE(p.score, \(missingScore))"

    init(row: inout Row) throws(StoreError) {
        try self.init(
            id: row.next(), task: row.next(), model: row.next(), label: row.next(), key: row.next(), score: row.next())
    }
}

extension PredictionUncertainty: RowRecord {
    /// Columns of `prediction p`.
    static let columns: ColumnList = "p.entropy, p.margin"

    init(row: inout Row) throws(StoreError) {
        try self.init(entropy: row.next(), margin: row.next())
    }
}

private struct ScoredLabel {
    /// nil until the prediction is stored.
    var id: PredictionID?
    let label: String
    let score: Double?
}
