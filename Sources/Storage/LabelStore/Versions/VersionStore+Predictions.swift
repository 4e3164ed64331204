package import QuorumCore
package import ServiceRecords

/// A version does not freeze predictions, so these are the ones that its tasks have now.
extension VersionStore {
    private static let examplesPerRead = 10_000

    /// The models that have predicted examples of a split, the oldest first, with the number of those examples.
    package func models(
        predicting split: Split, of version: VersionID
    ) async throws(StoreError) -> [(name: String, examples: Int)] {
        let rows = try await read { (db) throws(StoreError) in
            // CROSS JOIN fixes the join order in SQLite.
            try db.all(
                """
                SELECT p.model, COUNT(DISTINCT p.task) FROM version_example e CROSS JOIN prediction p
                WHERE e.version = $1 AND p.task = e.task AND \(VersionExample.splitLookup) = $2
                GROUP BY p.model ORDER BY MIN(p.id)
                """, version, split.rawValue
            ).decodeAll(String.self, Int.self)
        }
        return rows.map { (name: $0.0, examples: $0.1) }
    }

    /// A model's latest prediction for each task of a version.
    package func predictions(
        by model: String, for version: DatasetVersion
    ) async throws(StoreError) -> [TaskID: String] {
        var latest: [TaskID: String] = [:]
        for first in stride(from: 0, to: version.exampleCount, by: Self.examplesPerRead) {
            let rows = try await read { (db) throws(StoreError) in
                try db.all(
                    """
                    SELECT p.task, p.label FROM version_example e CROSS JOIN prediction p
                    WHERE e.version = $1 AND e.ordinal >= $2 AND e.ordinal < $3 AND p.task = e.task AND p.model = $4
                    ORDER BY p.id
                    """, version.id, first, first + Self.examplesPerRead, model
                ).decodeAll(TaskID.self, String.self)
            }
            for (task, label) in rows { latest[task] = label }
        }
        return latest
    }
}
