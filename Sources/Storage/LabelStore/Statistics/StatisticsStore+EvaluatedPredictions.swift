package import QuorumCore
package import ServiceRecords

/// A model's latest prediction for a task, with the human label to compare it to.
package struct EvaluatedPrediction: Sendable, Hashable {
    package let id: PredictionID
    package let model: String
    /// The normalised predicted label.
    package let key: String
    /// The model's confidence, if it gave one.
    package let score: Double?
    package let createdAt: Timestamp
    /// The task's normalised label, or nil if it has no human label yet.
    package let label: String?
    /// Whether that label is a gold answer.
    package fileprivate(set) var isGold = false

    package init(id: PredictionID, model: String, key: String, score: Double?, createdAt: Timestamp, label: String?) {
        self.id = id
        self.model = model
        self.key = key
        self.score = score
        self.createdAt = createdAt
        self.label = label
    }
}

extension EvaluatedPrediction: RowRecord {
    /// Columns of `prediction p`, `task t` and `consensus d`.
    static let columns: ColumnList = "p.id, p.model, p.answer_key, p.score, p.created_at, d.answer_key, t.gold"

    init(row: inout Row) throws(StoreError) {
        try self.init(
            id: row.next(), model: row.next(), key: row.next(), score: row.next(), createdAt: row.next(),
            label: row.next())
        isGold = try row.next()
    }
}

extension StatisticsStore {
    /// Returns each model's latest prediction for a page of a project's tasks.
    ///
    /// - Parameters:
    ///   - after: The previous call's `next`, or nil for the first page.
    ///   - limit: The maximum number of tasks.
    /// - Returns: The predictions and the cursor for the next page, which is nil at the end.
    /// - Complexity: Does not scan other projects.
    package func evaluatedPredictions(
        in project: ProjectID, after: ChunkID?, limit: Int
    ) async throws(StoreError) -> (predictions: [EvaluatedPrediction], next: ChunkID?) {
        try await read { (db) throws(StoreError) in
            guard let page = try db.taskPage(in: project, after: after, limit: limit) else { return ([], nil) }
            // CROSS JOIN fixes the join order in SQLite, so that it starts from this page's tasks.
            let predictions: [EvaluatedPrediction] = try db.fetchAll(
                """
                SELECT \(EvaluatedPrediction.columns)
                FROM task t CROSS JOIN prediction p
                LEFT JOIN consensus d ON d.task = p.task AND d.method <> '\(ConsensusLabel.predicted)'
                WHERE t.project = $1 AND t.chunk > $2 AND t.chunk <= $3 AND p.task = t.id AND NOT EXISTS (
                    SELECT 1 FROM prediction q WHERE q.task = p.task AND q.model = p.model AND q.id > p.id)
                ORDER BY t.chunk, p.id
                """, project, after?.value ?? 0, page.last)
            return (predictions, page.next)
        }
    }
}
