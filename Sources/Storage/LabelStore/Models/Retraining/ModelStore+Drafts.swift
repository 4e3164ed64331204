package import QuorumCore
package import ServiceRecords

extension ModelStore {
    /// Returns the key of the prediction that each of a version's labels is compared with: the task's latest one when
    /// the label was decided, or else its latest one when the version was frozen. Tasks with neither are missing.
    ///
    /// Later predictions and renamed labels do not change the result.
    package func draftKeys(
        of labels: [ConsensusLabel], in version: DatasetVersion
    ) async throws(StoreError) -> [TaskID: [String]] {
        try await read { (db) throws(StoreError) in
            let decisionTimes = Dictionary(uniqueKeysWithValues: labels.map { ($0.task, $0.decidedAt) })
            var earlier: [TaskID: [(model: String, key: String)]] = [:]
            var later: [TaskID: [(model: String, key: String)]] = [:]
            let rows = try db.query(labels.map(\.task), after: [version.id, version.createdAt]) {
                """
                SELECT p.task, p.model, p.created_at, COALESCE(r.answer_key, p.answer_key) FROM prediction p
                LEFT JOIN relabeled_prediction r ON r.prediction = p.id AND r.version = $1
                WHERE p.task IN \($0) AND p.created_at <= $2 AND NOT \(BuiltInModel.wrote("p")) ORDER BY p.task, p.id
                """
            }
            for row in rows {
                let (task, model, predictedAt, key) = try row.decode(
                    TaskID.self, String.self, Timestamp.self, String.self)
                guard let decidedAt = decisionTimes[task] else { continue }
                func add(to drafts: inout [(model: String, key: String)]) {
                    drafts = [(model, key)] + drafts.filter { $0.model != model }
                }
                if predictedAt <= decidedAt {
                    add(to: &earlier[task, default: []])
                } else {
                    add(to: &later[task, default: []])
                }
            }
            return earlier.merging(later) { drafts, _ in drafts }.mapValues { $0.map(\.key) }
        }
    }
}

extension ProjectReading {
    /// Keeps the present keys of predictions for the versions that contain their tasks. Call it before relabeling them.
    func preservePredictions(_ ids: [Int64]) throws(StoreError) {
        _ = try query(ids) {
            """
            INSERT INTO relabeled_prediction (prediction, version, answer_key)
            SELECT p.id, e.version, p.answer_key FROM prediction p JOIN version_example e ON e.task = p.task
            WHERE p.id IN \($0) AND NOT \(BuiltInModel.wrote("p")) ON CONFLICT (prediction, version) DO NOTHING
            """
        }
    }
}
