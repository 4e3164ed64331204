package import QuorumCore
package import ServiceRecords

/// The pause between two steps, in which other processes can write.
private let stepInterval: Duration = .milliseconds(20)
/// How often in a row a step may find the database in use by a reader, before the rest is left to the next call.
private let maxBlockedSteps = 10

extension ErasureStore {
    /// Overwrites what erasures have left in SQLite's write-ahead log and in the unused space of its pages. Works in
    /// short steps, and continues where an earlier call stopped.
    ///
    /// - Complexity: O(*n*) for a database of *n* bytes if anything was erased, and otherwise O(1).
    package func scrub(maxSteps: Int = .max) async throws(StoreError) {
        var blockedSteps = 0
        for _ in 0..<maxSteps {
            switch try await database.engine.scrubNextPages() {
            case .done: return
            case .advanced: blockedSteps = 0
            case .blocked: blockedSteps += 1
            }
            guard blockedSteps < maxBlockedSteps, (try? await Task.sleep(for: stepInterval)) != nil else { return }
        }
    }

    /// Returns when any user, or any of a project's data, was last erased. Copies from before then may hold it.
    package func lastErasureTime(in project: ProjectID) async throws(StoreError) -> Timestamp? {
        try await read { (db) throws(StoreError) in
            try db.one(
                """
                SELECT MAX(e.created_at) FROM (
                    SELECT created_at FROM erasure WHERE project = $1 AND kind <> 'retention'
                    UNION ALL SELECT erased_at FROM account) e
                """, project
            ).decode(Timestamp?.self)
        }
    }
}
