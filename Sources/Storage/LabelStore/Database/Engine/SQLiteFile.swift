internal import GRDB
internal import GRDBSQLite

/// A file that an SQLite connection has open. Closing a descriptor of our own would release SQLite's locks on it.
struct SQLiteFile {
    private let file: UnsafeMutablePointer<sqlite3_file>
    private let methods: sqlite3_io_methods

    init(databaseOf connection: OpaquePointer?) throws { try self.init(connection, SQLITE_FCNTL_FILE_POINTER) }

    init(logOf connection: OpaquePointer?) throws { try self.init(connection, SQLITE_FCNTL_JOURNAL_POINTER) }

    private init(_ connection: OpaquePointer?, _ operation: Int32) throws {
        var file: UnsafeMutablePointer<sqlite3_file>?
        try DatabaseError.check(sqlite3_file_control(connection, "main", operation, &file))
        guard let file, let methods = file.pointee.pMethods else { throw DatabaseError(resultCode: .SQLITE_CANTOPEN) }
        self.file = file
        self.methods = methods.pointee
    }

    func size() throws -> Int64 {
        var size: sqlite3_int64 = 0
        try DatabaseError.check(methods.xFileSize(file, &size))
        return size
    }

    func read(into bytes: inout [UInt8], at offset: Int64) throws {
        try DatabaseError.check(methods.xRead(file, &bytes, Int32(bytes.count), offset))
    }

    func write(_ bytes: [UInt8], count: Int, at offset: Int64) throws {
        try DatabaseError.check(methods.xWrite(file, bytes, Int32(count), offset))
    }

    func sync() throws { try DatabaseError.check(methods.xSync(file, SQLITE_SYNC_NORMAL)) }
}

extension DatabaseError {
    static func check(_ code: Int32) throws {
        guard code == SQLITE_OK.rawValue else { throw DatabaseError(resultCode: ResultCode(rawValue: code)) }
    }
}
