internal import CoreAlgorithms
internal import GRDB
internal import GRDBSQLite
internal import Glibc

/// An SQLite statement with the argument that each of its parameters takes.
final class PreparedStatement {
    let sql: String
    let handle: OpaquePointer
    let argumentIndices: [Int]
    private let owner: Statement

    init(_ statement: Statement, sql: String) {
        self.sql = sql
        owner = statement
        handle = statement.sqliteStatement
        // SQLite treats `$1` as a name, and numbers parameters by first appearance. A `?` has no name.
        argumentIndices = (0..<sqlite3_bind_parameter_count(statement.sqliteStatement)).map { position in
            Int(
                sqlite3_bind_parameter_name(statement.sqliteStatement, position + 1).map { atoi($0 + 1) - 1 }
                    ?? position)
        }
    }
}

/// Stands in front of GRDB's cache, whose hashing of the SQL can take as long as running it.
final class StatementCache {
    private var statements: [UInt64: PreparedStatement] = [:]

    func statement(for sql: String, in database: GRDB.Database) throws -> PreparedStatement {
        var text = sql
        let key = text.withUTF8 { ByteHash.hash(UnsafeRawBufferPointer($0), seed: 0) }
        if let known = statements[key], known.sql == sql { return known }
        let statement = PreparedStatement(try database.cachedStatement(sql: sql), sql: sql)
        statements[key] = statement
        return statement
    }
}
