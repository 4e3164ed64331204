internal import QuorumCore
internal import Tracing

/// What the stores of one database have in common.
struct StoreDatabase: Sendable {
    let engine: any Engine
    /// Held while a version is being frozen.
    let freezeLock = KeyedLock()
    /// Held for each operation while one of its batches runs.
    let operationLock = KeyedLock()
    /// Where revocations are published. If nil, another process publishes them later.
    var revocationLog: (any RevocationLog)?
}

/// The methods for one part of the database whose rows change together.
protocol Store: Sendable {
    associatedtype Transaction: StoreTransaction

    var database: StoreDatabase { get }
}

extension Store {
    /// Runs `body` in a read-only transaction.
    ///
    /// - Parameter operation: The name of the tracing span. Defaults to the calling method.
    func read<Value: Sendable>(
        operation: StaticString = #function, _ body: @escaping @Sendable (Transaction) throws(StoreError) -> Value
    ) async throws(StoreError) -> Value {
        let span = span(operation)
        defer { span?.end() }
        do throws(StoreError) {
            return try await database.engine.read { (db) throws(StoreError) in try Transaction.run(on: db, body) }
        } catch {
            span?.setStatus(SpanStatus(code: .error))
            throw error
        }
    }

    /// Like `read`, but cheaper. Only for a few index lookups, because the lookups of other requests wait for them.
    func lookUp<Value: Sendable>(
        operation: StaticString = #function, _ body: @escaping @Sendable (Transaction) throws(StoreError) -> Value
    ) async throws(StoreError) -> Value {
        let span = span(operation)
        defer { span?.end() }
        do throws(StoreError) {
            return try await database.engine.lookUp { (db) throws(StoreError) in try Transaction.run(on: db, body) }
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
        operation: StaticString = #function, _ body: @escaping @Sendable (Transaction) throws(StoreError) -> Value
    ) async throws(StoreError) -> Value {
        let span = span(operation)
        defer { span?.end() }
        do throws(StoreError) {
            let request = IdempotentRequest.current
            return try await writeUnmarked { (db) throws(StoreError) in
                if let request { try db.markApplied(request) }
                return try body(db)
            }
        } catch {
            span?.setStatus(SpanStatus(code: .error))
            throw error
        }
    }

    /// Runs `body` in a write transaction that neither marks the current request as applied nor is traced.
    @discardableResult
    func writeUnmarked<Value: Sendable>(
        _ body: @escaping @Sendable (Transaction) throws(StoreError) -> Value
    ) async throws(StoreError) -> Value {
        try await database.engine.write { (db) throws(StoreError) in try Transaction.run(on: db, body) }
    }

    /// Starts a span for a transaction. Returns nil outside a trace, for example when a worker polls for jobs.
    private func span(_ operation: StaticString) -> (any Span)? {
        guard let context = InstrumentationContext.current else { return nil }
        let name = operation.description.prefix { $0 != "(" }
        let span = startSpan("store \(name)", context: context, ofKind: .client)
        span.updateAttributes {
            $0["db.system.name"] = database.engine.dialect.hasSingleWriter ? "sqlite" : "postgresql"
            $0["db.operation.name"] = String(name)
        }
        return span
    }
}
