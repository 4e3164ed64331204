package import QuorumCore
package import ServiceRecords

/// A model's first prediction in a project, whether it was imported or came from a run.
package struct ModelDebut: Sendable, Hashable {
    let id: Int64
    /// The name on its predictions, which includes any version: `whisper@2`.
    package let name: String
    package let predictedAt: Timestamp
}

extension ModelDebut: RowRecord {
    /// Columns of `model_debut m`.
    static let columns: ColumnList = "m.id, m.name, m.predicted_at"
    /// SQL that orders `model_debut m`.
    static let newestFirst = "ORDER BY m.predicted_at DESC, m.id DESC"

    init(row: inout Row) throws(StoreError) {
        try self.init(id: row.next(), name: row.next(), predictedAt: row.next())
    }
}

/// The models that have made predictions in a project.
package struct ModelHistory: Sendable {
    /// Stands for the model whose first prediction is the most recent.
    package static let latest = "latest"
    private static let maxListed = 20

    /// Newest first.
    package let models: [ModelDebut]

    package func model(named name: String) -> ModelDebut? {
        name == Self.latest ? models.first : models.first { $0.name == name }
    }

    /// The newest names, for error messages.
    package var listing: String {
        let names = models.prefix(Self.maxListed).map { "\"\($0.name)\"" }
        return (models.count > Self.maxListed ? names + ["…"] : names).joined(separator: ", ")
    }
}

extension ModelStore {
    /// - Parameter until: Models that first predicted later are left out.
    package func modelHistory(of project: ProjectID, until: Timestamp) async throws(StoreError) -> ModelHistory {
        try await read { (db) throws(StoreError) in
            try ModelHistory(
                models: db.all(
                    """
                    SELECT \(ModelDebut.columns) FROM model_debut m WHERE m.project = $1 AND m.predicted_at <= $2
                    \(ModelDebut.newestFirst)
                    """, project, until
                ).decodeAll())
        }
    }
}

extension PredictionWriting {
    /// Records the models that have not predicted in the project before. Of those, the last becomes the latest model.
    func recordDebuts(of models: [String], in project: ProjectID, at: Timestamp) throws(StoreError) {
        var seen: Set<String> = []
        for name in models where seen.insert(name).inserted {
            try run(
                """
                INSERT INTO model_debut (project, name, predicted_at) VALUES ($1, $2, $3)
                ON CONFLICT (project, name) DO NOTHING
                """, project, name, at)
        }
    }
}

extension ModelStore.Transaction {
    func latestModel(of project: ProjectID) throws(StoreError) -> ModelDebut? {
        try fetchFirst(
            "SELECT \(ModelDebut.columns) FROM model_debut m WHERE m.project = $1 \(ModelDebut.newestFirst) LIMIT 1",
            project)
    }
}
