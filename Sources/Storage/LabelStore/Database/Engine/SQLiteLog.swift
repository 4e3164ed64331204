internal import Foundation
internal import GRDB
internal import GRDBSQLite
internal import Synchronization

/// Keeps SQLite's write-ahead log small. It grows without bound during a long read, such as that of a freeze.
///
/// The writer does the usual checkpoints itself. A backlog is copied by another connection, so that no write waits for it.
/// CSQLiteSettings keeps a writer from resetting the log during a checkpoint, which SQLite before 3.51.3 does not survive.
final class SQLiteLog: Sendable {
    /// Label cycles change the same few pages again and again, and a checkpoint copies each of them once. Up to 4,062
    /// pages fit into the first hash table of the log's index.
    private static let pagesPerCheckpoint: Int32 = 3500
    private static let maxIdleBytes: Int64 = 32 << 20
    /// SQLite truncates the log inside a commit, and a file system takes about a millisecond to free a megabyte.
    private static let bytesFreedPerCommit: Int64 = 8 << 20
    /// The seconds that a closing process waits for another one's checkpoint.
    private static let mergePatience: TimeInterval = 2

    private let path: String
    private let copiedPages = Atomic<Int32>(0)
    private let isOversized = Atomic(false)
    private let isCopyingBacklog = Atomic(false)
    private let queue = DispatchQueue(label: "quorum.checkpoints")
    private let copier = Mutex<DatabaseQueue?>(nil)

    init(path: String) {
        self.path = path
    }

    /// Must follow the pool's creation, because GRDB sets `synchronous = NORMAL`, which only syncs at checkpoints. The
    /// log must outlive the writer's last commit.
    func configure(writer database: Database) throws {
        try database.execute(sql: "PRAGMA synchronous = FULL")
        try database.execute(sql: "PRAGMA journal_size_limit = \(Self.maxIdleBytes)")
        sqlite3_wal_hook(
            database.sqliteConnection,
            { log, writer, _, pages in
                if let log { Unmanaged<SQLiteLog>.fromOpaque(log).takeUnretainedValue().grew(to: pages, by: writer) }
                return SQLITE_OK
            }, Unmanaged.passUnretained(self).toOpaque())
    }

    private func grew(to pages: Int32, by writer: OpaquePointer?) {
        let isFull = pages >= Self.pagesPerCheckpoint
        if !isFull { copiedPages.store(0, ordering: .relaxed) }
        guard isFull || isOversized.load(ordering: .relaxed) else { return }
        limitTruncation(by: writer)
        guard !isCopyingBacklog.load(ordering: .acquiring) else { return }
        let backlog = pages - copiedPages.load(ordering: .relaxed)
        guard backlog > 2 * Self.pagesPerCheckpoint else { return checkpoint(on: writer) }
        isCopyingBacklog.store(true, ordering: .relaxed)
        queue.async { [self] in
            // After a failure, the next commit tries again.
            copier.withLock { copier in
                if copier == nil { copier = try? DatabaseQueue(path: path) }
                copier?.writeWithoutTransaction { database in
                    checkpoint(on: database.sqliteConnection)
                    // SQLite syncs only once all of the log is copied, which would leave that to the writer.
                    try? SQLiteFile(databaseOf: database.sqliteConnection).sync()
                }
            }
            isCopyingBacklog.store(false, ordering: .releasing)
        }
    }

    /// The first commit after a complete checkpoint truncates the log to this limit, so a large log shrinks in steps.
    private func limitTruncation(by writer: OpaquePointer?) {
        guard let size = try? SQLiteFile(logOf: writer).size() else { return }
        let limit = max(Self.maxIdleBytes, size - Self.bytesFreedPerCommit)
        isOversized.store(size > Self.maxIdleBytes, ordering: .relaxed)
        sqlite3_exec(writer, "PRAGMA journal_size_limit = \(limit)", nil, nil, nil)
    }

    private func checkpoint(on connection: OpaquePointer?) {
        var copied: Int32 = 0
        sqlite3_wal_checkpoint_v2(connection, nil, SQLITE_CHECKPOINT_PASSIVE, nil, &copied)
        copiedPages.store(max(copied, 0), ordering: .relaxed)
    }

    /// Waits until a backlog is copied, and closes the connection that did it.
    func finishCopying() {
        queue.sync { copier.withLock { $0 = nil } }
    }

    /// Copies the log into the database file, without making a writer in another process wait. Call it once this
    /// process has closed its other connections.
    ///
    /// SQLite does that itself, and deletes the log, only if the last connection to close can write. A pool closes its
    /// readers last.
    func mergeAfterClosing() {
        var file = stat()
        guard stat(path, &file) == 0, stat(path + "-wal", &file) == 0 else { return }
        var configuration = Configuration()
        configuration.busyMode = .timeout(Self.mergePatience)
        guard let last = try? DatabaseQueue(path: path, configuration: configuration) else { return }
        defer { try? last.close() }
        last.writeWithoutTransaction { database in
            let connection = database.sqliteConnection
            sqlite3_busy_handler(connection, nil, nil)
            // A checkpoint that another process has begun may lack this one's last commits.
            let deadline = Date(timeIntervalSinceNow: Self.mergePatience)
            while sqlite3_wal_checkpoint_v2(connection, nil, SQLITE_CHECKPOINT_PASSIVE, nil, nil) == SQLITE_BUSY,
                Date() < deadline
            {
                usleep(2000)
            }
            // Whoever opens the database next would read all of a large log.
            if file.st_size > Self.maxIdleBytes { _ = try? database.checkpoint(.truncate) }
        }
    }
}
