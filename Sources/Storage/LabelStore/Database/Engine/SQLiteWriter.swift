internal import GRDB
internal import QuorumCore

/// Batches concurrent writes into one transaction so that they share a disk sync (group commit).
///
/// Writes that arrive during a commit go into the next batch. Each runs in its own savepoint, so a failure rolls back
/// only its own changes. No caller is resumed before the batch is durable, not even with an error, because any result
/// may depend on earlier writes in the batch.
final class SQLiteWriter: Sendable {
    /// A queued write.
    private struct Write: Sendable {
        /// Runs inside the open transaction.
        let perform: @Sendable (SQLiteConnection) -> UncommittedWrite
        /// Resumes the caller with an error when the whole transaction fails.
        let fail: @Sendable (StoreError) -> Void
    }

    /// A write that has run but is not committed yet.
    private struct UncommittedWrite: Sendable {
        /// The error that rolled back the write's savepoint, if any.
        let failure: StoreError?
        /// Resumes the caller. Call it once the transaction is durable.
        let resume: @Sendable () -> Void
    }

    private let pool: DatabasePool
    private let queue = BatchQueue<Write>()

    init(pool: DatabasePool) {
        self.pool = pool
    }

    func write<Value: Sendable>(
        _ body: @escaping @Sendable (any Connection) throws(StoreError) -> Value
    ) async throws(StoreError) -> Value {
        let result: Result<Value, StoreError> = await withCheckedContinuation { continuation in
            add(
                Write(
                    perform: { connection in
                        let result = connection.inSavepoint(body)
                        return UncommittedWrite(failure: result.failure) { continuation.resume(returning: result) }
                    },
                    fail: { continuation.resume(returning: .failure($0)) }))
        }
        return try result.get()
    }

    private func add(_ write: Write) {
        guard queue.add(write) else { return }
        pool.asyncWriteWithoutTransaction { [self] database in
            let connection = SQLiteConnection(database: database, sharedSettings: SharedSettings())
            while let batch = queue.nextBatch() { Self.commit(batch, on: connection) }
        }
    }

    /// Commits a batch and resumes its callers. If a write aborts the transaction, it fails together with the writes
    /// before it, and the rest continue in a new transaction.
    private static func commit(_ batch: ArraySlice<Write>, on connection: SQLiteConnection) {
        var rest = batch
        while !rest.isEmpty {
            let first = rest.startIndex
            var performed: [UncommittedWrite] = []
            do throws(StoreError) {
                try transaction(of: &rest, on: connection, performed: &performed)
                for write in performed { write.resume() }
            } catch {
                // If the transaction could not even begin, fail all remaining writes.
                if performed.isEmpty { rest = [] }
                let end = performed.isEmpty ? batch.endIndex : rest.startIndex
                for write in batch[first..<end] { write.fail(error) }
            }
        }
    }

    /// Runs writes from the front of `rest` in one transaction, stopping early if one aborts it.
    ///
    /// - Throws: If the transaction was not committed.
    private static func transaction(
        of rest: inout ArraySlice<Write>, on connection: SQLiteConnection, performed: inout [UncommittedWrite]
    ) throws(StoreError) {
        try connection.run("BEGIN IMMEDIATE")
        defer { connection.sharedSettings?.forget() }
        while let write = rest.popFirst() {
            let uncommitted = write.perform(connection)
            connection.sharedSettings?.endWrite()
            performed.append(uncommitted)
            // SQLite rolls back the whole transaction when the disk is full.
            guard connection.isInTransaction else {
                throw uncommitted.failure
                    ?? StoreError(.unavailable, "The database did not commit the change; try again.")
            }
        }
        do throws(StoreError) {
            try connection.run("COMMIT")
        } catch {
            if connection.isInTransaction { _ = try? connection.run("ROLLBACK") }
            throw error
        }
    }
}

extension SQLiteConnection {
    /// Runs a write and rolls back its changes if it fails.
    fileprivate func inSavepoint<Value>(
        _ body: (any Connection) throws(StoreError) -> Value
    ) -> Result<Value, StoreError> {
        do throws(StoreError) {
            try run("SAVEPOINT one")
            let value = try body(self)
            try run("RELEASE one")
            return .success(value)
        } catch {
            if isInTransaction {
                _ = try? run("ROLLBACK TO one")
                _ = try? run("RELEASE one")
            }
            return .failure(error)
        }
    }
}

extension Result {
    fileprivate var failure: Failure? {
        if case .failure(let failure) = self { failure } else { nil }
    }
}
