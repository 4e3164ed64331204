internal import QuorumCore

/// The migrations that build the database schema. docs/schema.sql shows the result.
///
/// Never change a released migration. Append a new one and regenerate that file as its header describes.
enum Schema {
    private struct Migration {
        let run: @Sendable (any Connection) throws(StoreError) -> Void
    }

    private static let migrations: [Migration] = [
        sql(v1FirstTables), sql(v2Dispatch), sql(v3Adjudication), sql(v4WordQuorum), sql(v5Access), sql(v6Kinds),
        sql(v7Predictions), sql(v8Workers), sql(v9Gold), sql(v10Idempotency), sql(v11ProjectTokens), sql(v12Storage),
        sql(v13Erasure), sql(v14Groups), sql(v15GoldSecret), sql(v16Webhooks), sql(v17MediaLocation),
        sql(v18ErasureIndexes), sql(v19Identities), sql(v20PausedWebhooks), sql(v21MediaMark), sql(v22MediaMarkAge),
        sql(v23ItemMetadata), sql(v24WithdrawnDecisions), sql(v25FrozenSettings), sql(v26AnswerReaders),
        sql(v27Revocations), sql(v28Lineage), sql(v29ExportJobs), sql(v30Flags), sql(v31Inputs), sql(v32Cuts),
        sql(v33Tallies), sql(v34Allocations), sql(v35Desk), sql(v36ResetLinks), sql(v37TaskSearch),
        sql(v38Corrections), sql(v39SpotChecks), sql(v40Lifecycle), sql(v41LabelChanges), sql(v42Models),
        sql(v43Retraining), sql(v44Holdout),
        Migration { (db) throws(StoreError) in try v45NumberMarks(db) },
        sql(v46ServedReturns), sql(v47DeclaredErasure), sql(v48TableHeaders), sql(v49TaskActions),
        sql(v50SplitTies), sql(v51Wording),
        Migration { (db) throws(StoreError) in try v52UnspacedScripts(db) },
        sql(v53ImportedSplits),
        sql(v54MaxTokens), sql(v55Cutting),
        sql(v56SourceWarnings),
        sql(v57Companions),
        sql(v58ModelDownloads),
        sql(v59Forms),
        sql(v60FieldFiles),
        sql(v61ChunkProfiles), sql(v62Similarity), sql(v63TextIndex),
        Migration { (db) throws(StoreError) in try v64ToneLetters(db) },
        sql(v65FollowUps), sql(v66Operations), sql(v67Erasure), sql(v68ChunkHashes), sql(v69CommittedAnswers),
        sql(v70Voices), sql(v71ContestedCount), sql(v72TeamLinks), sql(v73FrozenBlindness),
        sql(v74RandomSample), sql(v75Offers), sql(v76BuiltInModel), sql(v77UnsettledVotes),
        sql(v78FormerLanguages), sql(v79Timings), sql(v80AudioStream), sql(v81AllocationTallyPlan),
        sql(v82StoredDraw),
        Migration { (db) throws(StoreError) in try v83Rounds(db) },
        sql(v84AcceptedProblems),
        sql(v85OfferChoices),
        sql(v86TaskNumbers),
        Migration { (db) throws(StoreError) in try v87Training(db) },
        Migration { (db) throws(StoreError) in try v88SpellingActions(db) },
        sql(v89DetectedLanguages),
        Migration { (db) throws(StoreError) in try v90CheapChecks(db) },
        sql(v91TrainingSnapshots),
        sql(v92FormerSpellings),
        sql(v93TaskCounters),
        sql(v94VoteOnMarks),
        Migration { (db) throws(StoreError) in try v95ReopenedTasks(db) },
        Migration { (db) throws(StoreError) in try v96StoredFiles(db) },
        Migration { (db) throws(StoreError) in try v97ClassifierProgress(db) },
        sql(v98JudgeVersions),
        sql(v99FrozenVerdicts),
        sql(v100CaptionTranscripts),
        sql(v101CaptionTasks),
    ]

    /// A migration that only runs statements.
    private static func sql(_ statements: @escaping @Sendable (Dialect) -> [String]) -> Migration {
        Migration { (db) throws(StoreError) in
            for statement in statements(db.dialect) { try db.run(statement) }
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

    static func supportedVersion(_ db: any Connection) throws(StoreError) -> Int {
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
