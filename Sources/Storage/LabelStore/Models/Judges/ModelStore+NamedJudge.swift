import QuorumCore
package import ServiceRecords

extension ModelStore {
    /// Returns the name of a judge's predictions, after checking that the project knows it.
    ///
    /// - Parameter name: nil for the version that the connected model ran last, or else the newest model.
    /// - Throws: `.notFound` if the project has no such model.
    package func judge(named name: String?, in project: ProjectID) async throws(StoreError) -> String {
        try await read { (db) throws(StoreError) in
            let predicting = try db.predictingModels(in: project)
            let connected: String? = try db.fetchFirst(
                """
                SELECT r.model FROM model m JOIN model_run r ON r.project = m.project
                WHERE m.project = $1 AND r.model IS NOT NULL ORDER BY r.id DESC LIMIT 1
                """, project)
            guard let judge = name ?? connected ?? predicting.first else {
                throw StoreError(
                    .notFound, "No model has made predictions; run a model or import its predictions first.")
            }
            let version = try db.judgeVersion(named: judge, in: project)
            guard judge == connected || predicting.contains(judge) || version != nil else {
                throw StoreError(
                    .notFound, "No model of this name has made predictions; check its name.", field: "model")
            }
            return judge
        }
    }
}

extension ModelStore.Transaction {
    /// Returns the models that have predictions, newest first. The built-in model's versions have no debut.
    fileprivate func predictingModels(in project: ProjectID) throws(StoreError) -> [String] {
        let debuts: [ModelDebut] = try fetchAll(
            "SELECT \(ModelDebut.columns) FROM model_debut m WHERE m.project = $1 \(ModelDebut.newestFirst)", project)
        let trainedAt: Timestamp? = try fetchFirst(
            "SELECT trained_at FROM classifier WHERE project = $1 AND trained_at IS NOT NULL", project)
        var names = debuts.map(\.name)
        guard let trainedAt else { return names }
        names.insert(contentsOf: try keptBuiltInModels(in: project), at: debuts.count { $0.predictedAt > trainedAt })
        return names
    }
}
