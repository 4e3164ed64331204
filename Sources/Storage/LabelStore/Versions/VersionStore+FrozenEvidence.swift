package import QuorumCore
package import ServiceRecords

extension VersionStore {
    /// Returns the adjudications behind a version's labels for the given tasks.
    package func adjudications(of version: VersionID, tasks: [TaskID]) async throws(StoreError) -> [Adjudication] {
        guard !tasks.isEmpty else { return [] }
        return try await read { (db) throws(StoreError) in
            let decisions = try Adjudication.all(
                where: """
                    d.task IN (\(placeholders(tasks.count, from: 2)))
                    AND EXISTS (SELECT 1 FROM version_adjudication v WHERE v.version = $1 AND v.adjudication = d.id)
                    ORDER BY d.task, d.id
                    """, [version] + tasks, in: db)
            let frozen = try db.frozenAnswers(of: .decisions, rows: decisions.map(\.id.value), in: version)
            return decisions.map { decision in frozen[decision.id.value].map(decision.withLabel) ?? decision }
        }
    }

    /// Returns the accepted predictions behind a version's labels for the given tasks.
    package func predictions(of version: VersionID, tasks: [TaskID]) async throws(StoreError) -> [Prediction] {
        guard !tasks.isEmpty else { return [] }
        return try await read { (db) throws(StoreError) in
            let predictions: [Prediction] = try db.query(
                """
                SELECT \(Prediction.columns) FROM prediction p WHERE p.task IN (\(placeholders(tasks.count, from: 2)))
                AND EXISTS (SELECT 1 FROM version_prediction v WHERE v.version = $1 AND v.prediction = p.id)
                ORDER BY p.task
                """, [version] + tasks
            ).decodeAll()
            let frozen = try db.frozenAnswers(of: .predictions, rows: predictions.map(\.id.value), in: version)
            return predictions.map { prediction in
                guard let label = frozen[prediction.id.value] else { return prediction }
                return Prediction(
                    id: prediction.id, task: prediction.task, model: prediction.model, label: label, key: label,
                    score: prediction.score)
            }
        }
    }
}

extension VersionStore.Transaction {
    /// Returns the answers that some rows had when a version was frozen, for those that were relabeled since.
    fileprivate func frozenAnswers(
        of column: AnswerColumn, rows ids: [Int64], in version: VersionID
    ) throws(StoreError) -> [Int64: String] {
        guard let versionTable = column.versionTable else { return [:] }
        return try query(ids, after: [version]) {
            """
            SELECT \(column.table), frozen_answer FROM \(versionTable)
            WHERE version = $1 AND \(column.table) IN \($0) AND frozen_answer IS NOT NULL
            """
        }.decodeDictionary()
    }
}

extension Adjudication {
    fileprivate func withLabel(_ label: String) -> Adjudication {
        Adjudication(
            id: id, task: task, expert: expert, action: action, label: label, votes: votes, errors: errors, note: note,
            createdAt: createdAt, undoneAt: undoneAt, groupAction: groupAction)
    }
}
