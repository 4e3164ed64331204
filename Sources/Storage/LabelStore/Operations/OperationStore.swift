private import Glibc
package import QuorumCore
package import ServiceRecords

/// The unfinished operations of each project, which take effect in the order in which they were acknowledged.
///
/// An operation changes too many tasks for one transaction. Its request only adds it to the list, and any process may
/// then run the next batch of the oldest one. Whatever must see their results calls `finish(in:through:at:)` first.
/// Labeling does not.
package struct OperationStore: Store {
    struct Transaction: ProjectReading { let open: OpenTransaction }

    let database: StoreDatabase

    /// Returns the projects that have an unfinished operation.
    package func busyProjects() async throws(StoreError) -> [ProjectID] {
        try await readAll("SELECT DISTINCT o.project FROM \(ProjectOperation.runnable) ORDER BY 1")
    }

    /// Runs a project's next batches.
    ///
    /// - Returns: Whether nothing is left.
    @discardableResult
    package func advance(_ project: ProjectID, batches: Int = 10, at: Timestamp) async throws(StoreError) -> Bool {
        for _ in 0..<batches {
            guard let next = try await unfinished(in: project).first else { return true }
            try await runBatch(of: next, at: at)
        }
        return try await unfinished(in: project).isEmpty
    }

    /// Runs the operations that a project has now to their end.
    ///
    /// - Parameter kinds: If there are any, it stops after the last operation of one of them.
    package func finish(in project: ProjectID, through kinds: ProjectOperation.Kind..., at: Timestamp)
        async throws(StoreError)
    {
        var waiting = try await unfinished(in: project)
        guard let last = waiting.last(where: { kinds.isEmpty || kinds.contains($0.kind) }) else { return }
        while let next = waiting.first, next.id <= last.id {
            guard !Task.isCancelled else {
                throw StoreError(.unavailable, "The server is stopping; try again in a moment.")
            }
            try await runBatch(of: next, at: at)
            waiting = try await unfinished(in: project)
        }
    }

    private func unfinished(in project: ProjectID) async throws(StoreError) -> [ProjectOperation] {
        try await read { (db) throws(StoreError) in try db.operations(of: project) }
    }

    /// Requests that wait for the same operation take turns, so that answers wait for one batch at most.
    private func runBatch(of operation: ProjectOperation, at: Timestamp) async throws(StoreError) {
        let store = LabelStore(database: database)
        try await database.operationLock.withLock("\(operation.id)") { () async throws(StoreError) in
            switch operation.kind {
            case .action: try await store.review.runNextBatch(of: operation, at: at)
            case .relabeling: try await store.projects.relabelNextTasks(of: operation, at: at)
            case .copy: try await store.projects.copyNextTasks(of: operation)
            case .erasure: try await store.erasure.eraseNextTasks(of: operation, at: at)
            case .conversion: try await store.projects.convertNextTasks(of: operation)
            case .deciding: try await store.projects.decideNextTasks(of: operation, at: at)
            case .sampling, .ordering: try await store.projects.placeNextTasks(of: operation)
            }
        }
    }
}

/// An entry in the list. It is deleted in the transaction of its last batch.
package struct ProjectOperation: Sendable {
    package enum Kind: String, Sendable {
        /// Applying or undoing a `TaskAction`.
        case action
        case relabeling, copy, erasure
        /// Drawing the random sample, which also reorders the tasks.
        case sampling
        case ordering
        /// Storing the answers of a project of one kind as those to a form.
        case conversion
        /// Deciding the tasks under a changed form.
        case deciding
    }

    let id: Int64
    let project: ProjectID
    let kind: Kind
    /// The ID of the action, the relabeling, the project that is copied, the erasure, or the last task to convert.
    /// Otherwise 0.
    let subject: Int64

    /// The number of tasks in a batch. `QUORUM_MAX_BATCH` lowers it, so that answers wait less on a slow machine.
    static func batchSize(usually usual: Int) -> Int {
        getenv("QUORUM_MAX_BATCH").flatMap { Int(String(cString: $0)) }.map { min(max($0, 1), usual) } ?? usual
    }

    /// SQL for `operation o`, without those that a project's purge has overtaken.
    fileprivate static let runnable = "operation o JOIN project p ON p.id = o.project AND p.purge_stage IS NULL"
}

extension ProjectOperation.Kind: ColumnValue {}

extension ProjectReading {
    /// Oldest first. A copy is also among those of its original, which must not change while it is read.
    func operations(of project: ProjectID) throws(StoreError) -> [ProjectOperation] {
        try all(
            """
            SELECT o.id, o.project, o.kind, o.subject FROM \(ProjectOperation.runnable)
            WHERE o.project = $1 OR o.kind = 'copy' AND o.subject = $1 ORDER BY o.id
            """, project
        ).decodeAll { (row) throws(StoreError) in
            try ProjectOperation(id: row.next(), project: row.next(), kind: row.next(), subject: row.next())
        }
    }

    /// The caller holds the project's lock, so that operations are numbered in the order of their commits.
    @discardableResult
    func enqueue(_ kind: ProjectOperation.Kind, _ subject: Int64, in project: ProjectID) throws(StoreError) -> Int64 {
        try fetchOne(
            "INSERT INTO operation (project, kind, subject) VALUES ($1, $2, $3) RETURNING id", project, kind.rawValue,
            subject)
    }

    /// Runs a batch unless another process has finished the operation. Lock order: the project comes first.
    ///
    /// - Parameter batch: Returns whether more may be left.
    func step(_ operation: ProjectOperation, _ batch: () throws(StoreError) -> Bool) throws(StoreError) {
        guard try exists("SELECT 1 FROM operation WHERE id = $1 \(dialect.forUpdate)", operation.id) else { return }
        if try !batch() { try run("DELETE FROM operation WHERE id = $1", operation.id) }
    }
}
