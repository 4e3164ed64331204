package import QuorumCore

/// The number of rows deleted per transaction.
private let batchSize = 5000

extension VersionStore {
    /// Deletes versions left unfinished by a process that died.
    ///
    /// - Parameter before: Versions started later are kept, because they may still be in progress.
    package func removeUnfinishedVersions(before: Timestamp) async throws(StoreError) {
        let ids: [VersionID] = try await readAll(
            "SELECT id FROM version WHERE unfinished = 1 AND created_at < $1", before)
        for id in ids { try await removeUnfinished(id) }
    }

    /// Deletes an unfinished version in batches, so that other writers are not blocked.
    func removeUnfinished(_ version: VersionID) async throws(StoreError) {
        // The `version_…` tables in foreign key order, each with the column that identifies a row within a version.
        for (table, key) in [
            ("vote", "annotation"), ("adjudication", "adjudication"), ("prediction", "prediction"),
            ("example", "ordinal"), ("group", "group_name"), ("erasure", "erasure"), ("label", "ordinal"),
            ("unsettled_vote", "annotation"), ("project", "version"),
        ] {
            var removed = batchSize
            while removed == batchSize {
                removed = try await writeStatement(
                    """
                    DELETE FROM version_\(table) WHERE version = $1 AND \(key) IN (
                        SELECT \(key) FROM version_\(table) WHERE version = $1 LIMIT \(batchSize))
                    """, version)
            }
        }
        try await writeStatement("DELETE FROM version WHERE id = $1 AND unfinished = 1", version)
    }
}
