internal import QuorumCore
internal import Tracing

/// The database of users, projects, sources, tasks, answers and versions.
///
/// Each method is one transaction unless it says otherwise. Schema constraints enforce the invariants, such as a task's
/// answer limit and one answer per annotator; see docs/schema.sql. The caller always supplies the current time.
///
/// Terms used throughout this module:
///
/// - A *source* is an uploaded or imported file. It is split into *chunks*, and each chunk has one *task*.
/// - An *assignment* leases a task to an annotator. An *annotation* is their answer.
/// - An answer's *key* is its normalised form, by which answers are compared.
/// - A task is *open* while it collects answers, *settled* once it has a label, and *contested* if its annotators
///   cannot reach the quorum and an expert must adjudicate.
/// - A *gold* task has a known correct answer and is used to grade annotators.
/// - An answer is *set aside* if it is excluded from the vote because its annotator was paused.
/// - *Freezing* creates a *version*: an immutable snapshot of the settled tasks, divided into splits.
package final class LabelStore: Sendable {
    let engine: any Engine
    /// Held while a version is being frozen.
    let freezeLock: KeyedLock
    /// Where revocations are published. If nil, another process publishes them later.
    let revocationLog: (any RevocationLog)?

    private init(engine: any Engine, freezeLock: KeyedLock = KeyedLock(), revocationLog: (any RevocationLog)? = nil) {
        self.engine = engine
        self.freezeLock = freezeLock
        self.revocationLog = revocationLog
    }

    /// Returns a store on the same database that publishes each revocation to `revocationLog` before returning.
    package func publishingRevocations(to revocationLog: any RevocationLog) -> LabelStore {
        LabelStore(engine: engine, freezeLock: freezeLock, revocationLog: revocationLog)
    }

    /// Opens the database.
    ///
    /// - Parameters:
    ///   - migrating: Whether to create or migrate the schema. If false, the schema must already be current.
    ///   - readsInOrder: Whether the caller mostly scans, as an export does. SQLite then keeps a small cache.
    package static func open(
        _ location: StoreLocation, migrating: Bool = true, readsInOrder: Bool = false
    ) async throws(StoreError) -> LabelStore {
        let engine = try location.connect(allowsReadOnly: !migrating, readsInOrder: readsInOrder)
        do throws(StoreError) {
            if migrating {
                try await engine.write { (db) throws(StoreError) in try Schema.migrate(db) }
            } else {
                try await engine.read { (db) throws(StoreError) in try Schema.check(db) }
            }
        } catch {
            await engine.close()
            throw error
        }
        return LabelStore(engine: engine)
    }

    /// - Parameter intoOneFile: Whether to checkpoint an SQLite database so that its main file can be copied alone.
    ///   Avoid this while another process uses the database, because it blocks writers.
    package func close(intoOneFile: Bool = false) async {
        if intoOneFile { await engine.checkpoint() }
        await engine.close()
    }

    /// Runs `body` in a read-only transaction.
    ///
    /// - Parameter operation: The name of the tracing span. Defaults to the calling method.
    func read<Value: Sendable>(
        operation: StaticString = #function, _ body: @escaping @Sendable (any Connection) throws(StoreError) -> Value
    ) async throws(StoreError) -> Value {
        let span = span(operation)
        defer { span?.end() }
        do throws(StoreError) {
            return try await engine.read(body)
        } catch {
            span?.setStatus(SpanStatus(code: .error))
            throw error
        }
    }

    /// Runs `body` in a write transaction, which may be retried.
    ///
    /// During a request with an idempotency key, the same transaction marks that request as applied.
    @discardableResult
    func write<Value: Sendable>(
        operation: StaticString = #function, _ body: @escaping @Sendable (any Connection) throws(StoreError) -> Value
    ) async throws(StoreError) -> Value {
        let span = span(operation)
        defer { span?.end() }
        do throws(StoreError) {
            guard let request = IdempotentRequest.current else { return try await engine.write(body) }
            return try await engine.write { (db) throws(StoreError) in
                try db.markApplied(request)
                return try body(db)
            }
        } catch {
            span?.setStatus(SpanStatus(code: .error))
            throw error
        }
    }

    /// Starts a span for a transaction. Returns nil outside a trace, for example when a worker polls for jobs.
    private func span(_ operation: StaticString) -> (any Span)? {
        guard let context = InstrumentationContext.current else { return nil }
        let name = operation.description.prefix { $0 != "(" }
        let span = startSpan("store \(name)", context: context, ofKind: .client)
        span.updateAttributes {
            $0["db.system.name"] = engine.dialect.hasSingleWriter ? "sqlite" : "postgresql"
            $0["db.operation.name"] = String(name)
        }
        return span
    }
}
