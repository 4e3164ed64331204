internal import QuorumCore

extension PredictionWriting {
    /// Adds predictions, skipping any that equal the model's latest one, and reorders unstarted tasks accordingly.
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
        var uncertainties: [TaskID: PredictionUncertainty] = [:]
        for item in predictedItems {
            guard let task = item.task else { throw StoreError(.corrupt, "A row that was just added is missing.") }
            for (prediction, key) in item.predictions {
                let scoredLabel = ScoredLabel(label: prediction.label, score: prediction.score)
                guard latest[task]?[prediction.model] != scoredLabel else {
                    counts.predictionsPresent += 1
                    continue
                }
                latest[task, default: [:]][prediction.model] = scoredLabel
                rows.append([
                    task.sql, prediction.model.sql, prediction.label.sql, key.sql, prediction.score.sql,
                    (prediction.uncertainty?.entropy).sql, (prediction.uncertainty?.margin).sql,
                    prediction.words.stored.sql, at.sql,
                ])
            }
            if !item.isNew || hasSample, let uncertainty = item.predictions.last?.prediction.uncertainty {
                uncertainties[task] = uncertainty
            }
        }
        try reposition(uncertainties.sorted { $0.key < $1.key }, in: project)
        try insert(
            rows, into: "prediction",
            ["task", "model", "label", "answer_key", "score", "entropy", "margin", "words", "created_at"])
        try recordDebuts(of: predictedItems.flatMap { $0.predictions.map(\.prediction.model) }, in: project.id, at: at)
        counts.predictions = rows.count
    }

    /// Returns each model's latest prediction for each task.
    private func lastPredictions(of tasks: [TaskID]) throws(StoreError) -> [TaskID: [String: ScoredLabel]] {
        var latest: [TaskID: [String: ScoredLabel]] = [:]
        let rows = try query(tasks) {
            "SELECT p.task, p.model, p.label, p.score FROM prediction p WHERE p.task IN \($0) ORDER BY p.id"
        }
        for row in rows {
            let (task, model, label, score) = try row.decode(TaskID.self, String.self, String.self, Double?.self)
            latest[task, default: [:]][model] = ScoredLabel(label: label, score: score)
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

private struct ScoredLabel: Equatable {
    let label: String
    let score: Double?
}
