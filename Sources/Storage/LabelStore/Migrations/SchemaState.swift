internal import Glibc

/// How a database compares with the schema that this program needs.
package enum SchemaState: Sendable {
    /// The file does not exist, or the database has none of Quorum's tables.
    case missing
    case older
    case current
}

extension StoreLocation {
    /// Looks at the database without creating or migrating it.
    ///
    /// - Throws: `.invalid` if the schema is newer than this program's, or `.unavailable`.
    package func schemaState() async throws(StoreError) -> SchemaState {
        let version = try await readIfPresent { (db) throws(StoreError) in try Schema.supportedVersion(db) }
        guard let version else { return .missing }
        return version < Schema.currentVersion ? .older : .current
    }

    /// Runs `body` on a database of any schema. Returns nil if the database is `.missing`.
    func readIfPresent<Value: Sendable>(_ body: @escaping @Sendable (any Connection) throws(StoreError) -> Value)
        async throws(StoreError) -> Value?
    {
        if case .sqlite(let path) = self, access(path, F_OK) != 0 { return nil }
        return try await withEngine { (engine) throws(StoreError) in
            try await engine.read { (db) throws(StoreError) -> Value? in
                let hasSchema =
                    db.dialect.isSQLite
                    ? "SELECT 1 FROM sqlite_master WHERE name = 'schema_version'"
                    : "SELECT 1 WHERE to_regclass('schema_version') IS NOT NULL"
                return try db.exists(hasSchema) ? body(db) : nil
            }
        }
    }
}
