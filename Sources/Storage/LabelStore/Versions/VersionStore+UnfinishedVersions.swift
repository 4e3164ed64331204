package import QuorumCore
import ServiceRecords

/// The number of rows deleted per transaction.
private let batchSize = 5000

/// A freeze holds a lease on its unfinished version. Once that has run out, anybody may mark the version as abandoned,
/// and it can never be finished. A freeze that was only slow then starts again.
private enum FreezeLease {
    static let renewalInterval = Duration.seconds(5)
    /// SQL condition about `version`, which gets `cutoff` as `$1`.
    static let hasRunOut = "unfinished = 1 AND COALESCE(renewed_at, created_at) < $1"
    static func cutoff(at: Timestamp) -> Timestamp { at.advanced(by: .seconds(-30)) }
}

extension ProjectReading {
    /// Whether a freeze of the project has begun and can still finish. The caller must have locked the project.
    func isFreezing(_ project: ProjectID, at: Timestamp) throws(StoreError) -> Bool {
        try run(
            "UPDATE version SET is_abandoned = 1 WHERE \(FreezeLease.hasRunOut) AND project = $2",
            FreezeLease.cutoff(at: at),
            project)
        return try exists("SELECT 1 FROM version WHERE project = $1 AND unfinished = 1 AND is_abandoned = 0", project)
    }
}

extension VersionStore {
    /// Deletes versions left unfinished by a process that died.
    package func removeAbandonedVersions(at: Timestamp) async throws(StoreError) {
        let cutoff = FreezeLease.cutoff(at: at)
        let ids: [VersionID] = try await readAll("SELECT id FROM version WHERE \(FreezeLease.hasRunOut)", cutoff)
        for id in ids {
            let marked = try await writeStatement(
                "UPDATE version SET is_abandoned = 1 WHERE \(FreezeLease.hasRunOut) AND id = $2", cutoff, id)
            if marked == 1 { try await removeUnfinished(id) }
        }
    }

    /// Runs until it is cancelled. A renewal that fails is repeated with the next one.
    func renewLease(of version: VersionID, begunAt: Timestamp) async {
        let start = ContinuousClock.now
        while (try? await Task.sleep(for: FreezeLease.renewalInterval)) != nil {
            _ = try? await writeUnmarked { (db) throws(StoreError) in
                try db.run(
                    "UPDATE version SET renewed_at = $2 WHERE id = $1 AND unfinished = 1 AND is_abandoned = 0", version,
                    begunAt.advanced(by: ContinuousClock.now - start))
            }
        }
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
