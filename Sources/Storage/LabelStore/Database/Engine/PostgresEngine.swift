internal import QuorumCore
internal import Synchronization

/// A pool of PostgreSQL connections. Each transaction borrows one, waiting in FIFO order if all are busy.
final class PostgresEngine: Engine {
    static let sqlDialect = Dialect(
        identity: "BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY", integer: "BIGINT", real: "DOUBLE PRECISION",
        random: "('x' || SUBSTR(MD5(gen_random_uuid()::TEXT), 1, 16))::BIT(64)::BIGINT",
        forUpdate: "FOR NO KEY UPDATE", forShare: "FOR SHARE", forKeyShare: "FOR KEY SHARE",
        forUpdateSkippingLocked: "FOR NO KEY UPDATE SKIP LOCKED",
        lockSchema: "SELECT pg_advisory_xact_lock(8169271038)",
        lockImports: "SELECT pg_advisory_xact_lock(816927103, CAST($1 AS INTEGER))",
        rowID: "ctid",
        foreignKeys: """
            SELECT k.conrelid::regclass::TEXT, c.attname::TEXT, k.confrelid::regclass::TEXT FROM pg_constraint k
            JOIN pg_attribute c ON c.attrelid = k.conrelid AND c.attnum = k.conkey[1]
            JOIN pg_attribute p ON p.attrelid = k.confrelid AND p.attnum = k.confkey[1]
            WHERE k.contype = 'f' AND p.attname = 'id' AND pg_table_is_visible(k.conrelid)
            """)

    private static let maxConnections = 8
    /// The maximum number of attempts for a transaction that fails with a transient error.
    private static let maxAttempts = 10

    var dialect: Dialect { Self.sqlDialect }
    private let url: String
    private let bulkLoads = BulkLoads()
    private let pool = Mutex(Pool())

    private struct Pool {
        var idle: [PostgresConnection] = []
        var open = 0
        var waiting: [CheckedContinuation<PostgresConnection?, Never>] = []
        var isClosed = false
    }

    init(url: String) {
        self.url = url
    }

    func copy(to path: String) async throws(StoreError) {
        throw StoreError(.invalid, "Use pg_dump to back up a PostgreSQL database.")
    }

    /// The server checks its pages and references itself.
    func checkIntegrity() async throws(StoreError) -> [String] { [] }

    func read<Value: Sendable>(
        _ body: @escaping @Sendable (any Connection) throws(StoreError) -> Value
    ) async throws(StoreError) -> Value {
        try await transaction("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY", body)
    }

    func lookUp<Value: Sendable>(
        _ body: @escaping @Sendable (any Connection) throws(StoreError) -> Value
    ) async throws(StoreError) -> Value {
        try await read(body)
    }

    func write<Value: Sendable>(
        _ body: @escaping @Sendable (any Connection) throws(StoreError) -> Value
    ) async throws(StoreError) -> Value {
        try await transaction("BEGIN ISOLATION LEVEL READ COMMITTED", body)
    }

    func checkpoint() async {}

    /// Dead rows are left to the server's vacuum.
    func scrubNextPages() async throws(StoreError) -> ScrubStep { .done }

    /// Runs `body` under an advisory lock, which an otherwise empty transaction holds until it is rolled back.
    func withBlobLock<Value: Sendable>(_ body: () async throws -> Value) async throws -> Value {
        let connection = try await acquire()
        let lock = await connection.perform { () throws(StoreError) in
            try Self.withRetries(on: connection) { () throws(StoreError) in
                try connection.begin("BEGIN")
                _ = try connection.query("SELECT pg_advisory_xact_lock(816927104)", [])
            }
        }
        let result: Result<Value, any Error>
        do {
            try lock.get()
            result = .success(try await body())
        } catch {
            result = .failure(error)
        }
        _ = await connection.perform { () throws(StoreError) in connection.rollBack() }
        release(connection)
        return try result.get()
    }

    func close() async {
        let (idle, waiting) = pool.withLock { pool in
            pool.isClosed = true
            defer {
                pool.idle = []
                pool.waiting = []
            }
            return (pool.idle, pool.waiting)
        }
        for connection in idle { connection.close() }
        for waiter in waiting { waiter.resume(returning: nil) }
    }

    private func transaction<Value: Sendable>(
        _ begin: String, _ body: @escaping @Sendable (any Connection) throws(StoreError) -> Value
    ) async throws(StoreError) -> Value {
        let connection = try await acquire()
        let result = await connection.perform { () throws(StoreError) in
            try Self.withRetries(on: connection) { () throws(StoreError) in
                try connection.begin(begin)
                let value = try body(connection)
                try connection.command("COMMIT")
                connection.analyseLoadedTables()
                return value
            }
        }
        release(connection)
        return try result.get()
    }

    private static func withRetries<Value>(
        on connection: PostgresConnection, _ body: () throws(StoreError) -> Value
    ) throws(StoreError) -> Value {
        var attempt = 1
        while true {
            do throws(StoreError) {
                return try body()
            } catch {
                connection.rollBack()
                guard connection.isRetryable, attempt < maxAttempts else { throw error }
                attempt += 1
            }
        }
    }

    private func acquire() async throws(StoreError) -> PostgresConnection {
        let connection: PostgresConnection? = await withCheckedContinuation { continuation in
            // `.some(nil)` means that the pool is closed, and `.none` that the caller must wait.
            let ready: PostgresConnection?? = pool.withLock { pool in
                if pool.isClosed { return .some(nil) }
                if let idle = pool.idle.popLast() { return idle }
                if pool.open < Self.maxConnections {
                    pool.open += 1
                    return PostgresConnection(url: url, bulkLoads: bulkLoads)
                }
                pool.waiting.append(continuation)
                return .none
            }
            if let ready { continuation.resume(returning: ready) }
        }
        guard let connection else { throw StoreError(.unavailable, "The database is closed.") }
        return connection
    }

    private func release(_ connection: PostgresConnection) {
        let next: CheckedContinuation<PostgresConnection?, Never>? = pool.withLock { pool in
            if pool.isClosed { return nil }
            if !pool.waiting.isEmpty { return pool.waiting.removeFirst() }
            pool.idle.append(connection)
            return nil
        }
        next?.resume(returning: connection)
    }
}
