package import QuorumCore
package import ServiceRecords

/// The processes that take jobs, by their heartbeats.
package struct LiveWorkers: Sendable {
    package static let heartbeatInterval: Duration = .seconds(15)
    /// A worker counts as gone after it has missed a few heartbeats.
    fileprivate static let patience: Duration = .seconds(60)

    /// The kinds of job that each worker takes.
    fileprivate let kinds: [[JobKind]]

    package var count: Int { kinds.count }
    package var unservedKinds: [JobKind] { JobKind.allCases.filter { count(taking: $0) == 0 } }

    package func count(taking kind: JobKind) -> Int { kinds.count { $0.contains(kind) } }
}

extension JobStore {
    package func workers(at: Timestamp) async throws(StoreError) -> LiveWorkers {
        try await read { (db) throws(StoreError) in try db.workers(at: at) }
    }

    /// Records that a worker is alive, and forgets those that were killed.
    ///
    /// - Parameter token: A random name that the worker keeps while it runs.
    package func recordHeartbeat(of token: String, taking kinds: [JobKind], at: Timestamp) async throws(StoreError) {
        try await write { (db) throws(StoreError) in
            try db.run("DELETE FROM worker WHERE seen_at < $1", at.earlier(byDays: 1))
            try db.run(
                """
                INSERT INTO worker (token, kinds, seen_at) VALUES ($1, $2, $3)
                ON CONFLICT (token) DO UPDATE SET seen_at = excluded.seen_at
                """, token, kinds.map(\.rawValue).joined(separator: " "), at)
        }
    }

    package func removeWorker(_ token: String) async throws(StoreError) {
        try await writeStatement("DELETE FROM worker WHERE token = $1", token)
    }
}

extension JobStore.Transaction {
    /// A heartbeat from the future dates from before the clock was set back.
    func workers(at: Timestamp) throws(StoreError) -> LiveWorkers {
        let lists: [String] = try fetchAll(
            "SELECT kinds FROM worker WHERE seen_at BETWEEN $1 AND $2", at.advanced(by: .zero - LiveWorkers.patience),
            at.advanced(by: LiveWorkers.patience))
        return LiveWorkers(kinds: lists.map { $0.split(separator: " ").compactMap { JobKind(rawValue: String($0)) } })
    }
}
