package import QuorumCore
package import ServiceRecords

/// The record of an erasure: how much was deleted, when and by whom. It does not say whose data it was.
package struct Tombstone: Sendable, Hashable {
    package enum Kind: String, Sendable, CaseIterable {
        case source
        case speaker
        /// The project's retention rules. Only sources, examples and models are counted.
        case retention
    }

    package let id: Int64
    package let kind: Kind
    package let erased: DataErasure
    /// nil for the service and its operator.
    package let actor: UserID?
    package let at: Timestamp
}

extension ErasureStore {
    /// Returns a page of a project's finished erasures, newest first.
    ///
    /// - Parameter before: The ID of the last erasure of the previous page.
    package func tombstones(
        of project: ProjectID, before: Int64 = .max, limit: Int
    ) async throws(StoreError) -> [Tombstone] {
        try await read { (db) throws(StoreError) in
            _ = try db.project(project)
            return try db.fetchAll(
                """
                SELECT \(Tombstone.columns) FROM erasure
                WHERE project = $1 AND id < $2 AND id NOT IN (SELECT subject FROM operation WHERE kind = 'erasure')
                ORDER BY id DESC LIMIT $3
                """, project, before, limit)
        }
    }
}

extension Tombstone: RowRecord {
    /// Columns of `erasure`.
    static let columns: ColumnList =
        "id, kind, sources, chunks, answers, predictions, examples, captions, models, actor, created_at"

    init(row: inout Row) throws(StoreError) {
        let id: Int64 = try row.next()
        try self.init(
            id: id, kind: row.next(),
            erased: DataErasure(
                id: id, sources: row.next(), chunks: row.next(), answers: row.next(), predictions: row.next(),
                examples: row.next(), captions: row.next(), models: row.next()), actor: row.next(), at: row.next())
    }
}
