/// The migrations that build the database schema. docs/schema.sql shows the result.
///
/// Never change a released migration. Append a new one and regenerate that file as its header describes.
enum Schema {
    private struct Migration {
        let run: @Sendable (any Connection) throws(StoreError) -> Void
    }

    private static let migrations =
        firstMigrations.map(statements) + [
            Migration { (db) throws(StoreError) in try v45NumberMarks(db) },
            statements(v46ServedReturns),
        ]

    private static let firstMigrations: [@Sendable (Dialect) -> [String]] = [
        v1FirstTables, v2Dispatch, v3Adjudication, v4WordQuorum, v5Access, v6Kinds, v7Predictions, v8Workers, v9Gold,
        v10Idempotency, v11ProjectTokens, v12Storage, v13Erasure, v14Groups, v15GoldSecret, v16Webhooks,
        v17MediaLocation, v18ErasureIndexes, v19Identities, v20PausedWebhooks, v21MediaMark, v22MediaMarkAge,
        v23ItemMetadata, v24WithdrawnDecisions, v25FrozenSettings, v26AnswerReaders, v27Revocations, v28Lineage,
        v29ExportJobs, v30Flags, v31Inputs, v32Cuts, v33Tallies, v34Allocations, v35Desk, v36ResetLinks, v37TaskSearch,
        v38Corrections, v39SpotChecks, v40Lifecycle, v41LabelChanges, v42Models, v43Retraining, v44Holdout,
    ]

    /// A migration that only runs SQL.
    private static func statements(_ list: @escaping @Sendable (Dialect) -> [String]) -> Migration {
        Migration { (db) throws(StoreError) in
            for statement in list(db.dialect) { try db.run(statement) }
        }
    }

    /// The version that this program needs.
    static var currentVersion: Int { migrations.count }

    static func version(_ db: any Connection) throws(StoreError) -> Int {
        try db.one("SELECT COALESCE(MAX(version), 0) FROM schema_version").decode(Int.self)
    }

    /// - Throws: `.invalid` if the schema is older or newer than this program's.
    static func check(_ db: any Connection) throws(StoreError) {
        let version = try supportedVersion(db)
        guard version == currentVersion else {
            throw StoreError(
                .invalid,
                "The database has schema \(version) and this Quorum needs \(currentVersion); use the same version "
                    + "as the server, or run this version's quorum serve to migrate it.")
        }
    }

    /// Applies all pending migrations in the caller's transaction.
    static func migrate(_ db: any Connection) throws(StoreError) {
        if let lock = db.dialect.lockSchema { _ = try db.all(lock) }
        try db.run("CREATE TABLE IF NOT EXISTS schema_version (version \(db.dialect.integer) NOT NULL)")
        for (index, migration) in migrations.enumerated().dropFirst(try supportedVersion(db)) {
            try migration.run(db)
            try db.run("INSERT INTO schema_version (version) VALUES ($1)", index + 1)
        }
    }

    private static func supportedVersion(_ db: any Connection) throws(StoreError) -> Int {
        let version = try version(db)
        guard version <= currentVersion else {
            throw StoreError(
                .invalid,
                "The database was made by a newer Quorum (schema \(version), this one knows \(currentVersion)); "
                    + "install that version or a later one.")
        }
        return version
    }
}
