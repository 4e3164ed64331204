internal import GRDB
internal import GRDBSQLite
internal import Glibc
internal import QuorumCore

/// The outcome of one step of overwriting a database's unused space.
enum ScrubStep: Sendable {
    case done, advanced
    /// Another connection is using the write-ahead log.
    case blocked
}

extension Connection {
    /// Asks for a pass over all pages. One that is under way is finished first, so that many erasures cannot starve it.
    func scheduleScrub() throws(StoreError) {
        guard dialect.isSQLite else { return }
        try run(
            """
            INSERT INTO page_scrub (id, next_page, again) VALUES (1, 1, 0)
            ON CONFLICT (id) DO UPDATE SET again = page_scrub.next_page > 1
            """)
    }
}

/// Zeroes the unallocated region of each b-tree page (https://www.sqlite.org/fileformat2.html#b_tree_pages).
///
/// `secure_delete` zeroes deleted cells and free pages, but not the copies that SQLite leaves in that region when it
/// moves cells between pages. `VACUUM` would remove them, but it blocks all writers until it has rewritten the file.
///
/// The bytes are written through SQLite's own file handle. That is safe because no connection interprets them, and
/// because nothing else writes to the file meanwhile: only checkpoints do, and they have nothing to copy while the log
/// is empty and the write lock is held.
struct SQLitePageScrub {
    private static let bytesPerStep = 4 << 20
    /// How long a step waits for readers to leave the log. Writers wait as long.
    private static let busyTimeoutMilliseconds = 50
    /// From here on, the page number at the start of an overflow page can look like the type of a b-tree page.
    private static let pageLimit = 1 << 25

    private let db: SQLiteConnection
    private var handle: OpaquePointer? { db.database.sqliteConnection }

    /// - Parameter database: The writer, outside a transaction.
    init(_ database: Database) {
        db = SQLiteConnection(database: database)
    }

    func step() throws -> ScrubStep {
        guard try db.first("SELECT 1 FROM page_scrub") != nil else { return .done }
        guard try truncateLog() else { return .blocked }
        guard try hasPlainPages() else {
            throw StoreError(
                .invalid,
                "The data was erased, but may remain in unused space, because the database has auto_vacuum, reserved "
                    + "bytes or too many pages. Stop the server, and run this in sqlite3: "
                    + "VACUUM; DELETE FROM page_scrub;"
            )
        }
        var step = ScrubStep.blocked
        try db.database.inTransaction(.immediate) {
            // Another process may have written since the log was truncated.
            if try SQLiteFile(logOf: handle).size() == 0 { step = try scrubNextPages() }
            return .commit
        }
        return step
    }

    private func truncateLog() throws -> Bool {
        sqlite3_busy_timeout(handle, Int32(Self.busyTimeoutMilliseconds))
        defer { SQLiteEngine.pollForLocks(db.database) }
        do {
            try db.database.checkpoint(.truncate)
            return true
        } catch let error as DatabaseError where error.resultCode == .SQLITE_BUSY {
            return false
        }
    }

    /// Whether a page's first byte tells if it is a b-tree page, and no extension keeps checksums of its bytes.
    private func hasPlainPages() throws -> Bool {
        var reservedBytes: Int32 = -1
        try DatabaseError.check(sqlite3_file_control(handle, "main", SQLITE_FCNTL_RESERVE_BYTES, &reservedBytes))
        return try reservedBytes == 0 && pragma("auto_vacuum") == 0 && pragma("page_count") < Self.pageLimit
    }

    private func scrubNextPages() throws -> ScrubStep {
        guard let row = try db.first("SELECT next_page, again FROM page_scrub") else { return .done }
        let (first, again) = try row.decode(Int.self, Bool.self)
        let (pageSize, pageCount) = try (pragma("page_size"), pragma("page_count"))
        let end = min(first + Self.bytesPerStep / pageSize, pageCount + 1)
        try scrub(min(first, end)..<end, of: pageSize)
        // A cached page would bring the old bytes back with its next change. This empties our cache, and the commit
        // makes all other connections empty theirs.
        sqlite3_db_release_memory(handle)
        guard end <= pageCount || again else {
            try db.run("DELETE FROM page_scrub")
            return .done
        }
        let isLast = end > pageCount
        try db.run("UPDATE page_scrub SET next_page = $1, again = $2", isLast ? 1 : end, again && !isLast)
        return .advanced
    }

    private func scrub(_ pages: Range<Int>, of pageSize: Int) throws {
        let file = try SQLiteFile(databaseOf: handle)
        let zeros = [UInt8](repeating: 0, count: pageSize)
        var page = zeros
        for number in pages {
            let offset = Int64(number - 1) * Int64(pageSize)
            try file.read(into: &page, at: offset)
            // The first page starts with the file's header.
            guard let region = Self.unallocatedRegion(of: page, headerAt: number == 1 ? 100 : 0),
                page.withUnsafeBytes({ memcmp($0.baseAddress! + region.lowerBound, zeros, region.count) }) != 0
            else { continue }
            try file.write(zeros, count: region.count, at: offset + Int64(region.lowerBound))
        }
        try file.sync()
    }

    /// The bytes between a b-tree page's cell pointers and its cells; nil if there are none, or for any other page.
    private static func unallocatedRegion(of page: [UInt8], headerAt header: Int) -> Range<Int>? {
        func number(at offset: Int) -> Int { Int(page[header + offset]) << 8 | Int(page[header + offset + 1]) }
        let headerSize: Int
        switch page[header] {
        case 2, 5: headerSize = 12
        case 10, 13: headerSize = 8
        default: return nil
        }
        let start = header + headerSize + 2 * number(at: 3)
        let end = number(at: 5) == 0 ? 65536 : number(at: 5)
        return start < end && end <= page.count ? start..<end : nil
    }

    private func pragma(_ name: String) throws -> Int { try Int.fetchOne(db.database, sql: "PRAGMA \(name)") ?? 0 }
}
