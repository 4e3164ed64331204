internal import Dispatch
internal import QuorumCore

/// What a restored or moved database needs to know of the SQLite database that it came from.
package struct OriginalDatabase: Sendable {
    /// Where its files and its revocation log are now, which may not be where they were at the time of the backup.
    package let mediaLocation: String
    let taskCounters: [TaskCounter]
    /// The sequence numbers and hashes of the first and the last event of its audit log.
    private let auditEnds: [(sequence: Int64, hash: String)]

    /// Reads a database of any schema without changing it.
    ///
    /// - Returns: nil if it is lost or damaged, which is no reason to refuse its backup.
    package static func read(at path: String) async -> OriginalDatabase? {
        await withCheckedContinuation { continuation in
            DispatchQueue.global().async { continuation.resume(returning: try? SQLiteEngine.read(at: path, Self.init)) }
        }
    }

    /// Whether this database has changed since `store` was copied from it. An unrelated database has not.
    package func isAhead(of store: LabelStore) async throws(StoreError) -> Bool {
        var isShared: [Bool] = []
        for (sequence, hash) in auditEnds {
            isShared.append(
                try await store.audit.readExists(
                    "SELECT 1 FROM audit_event WHERE sequence = $1 AND hash = $2", sequence, hash))
        }
        return isShared == [true, false]
    }

    private init(_ db: any Connection) throws(StoreError) {
        let schema = try Schema.version(db)
        let location: String? = try db.fetchFirst("SELECT name FROM media_location")
        mediaLocation = location ?? SourceStore.mediaFolder
        taskCounters = try TaskCounter.all(in: db, ofSchema: schema)
        auditEnds = try db.all(
            "SELECT sequence, hash FROM audit_event WHERE sequence IN (1, (SELECT sequence FROM audit_head)) ORDER BY 1"
        ).decodeAll(Int64.self, String.self)
    }
}
