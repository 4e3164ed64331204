internal import QuorumCore

/// The migrations that build the database schema. docs/schema.sql shows the result.
///
/// Never change a released migration. Append a new one and regenerate that file as its header describes.
enum Schema {
    private struct Migration {
        let run: @Sendable (any Connection) throws(StoreError) -> Void
    }

    /// The version that the first migration creates, which is that of the first release.
    private static let firstVersion = 22

    private static let migrations: [Migration] = [
        sql(v22FirstTables),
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
    static var currentVersion: Int { firstVersion + migrations.count - 1 }

    /// Returns the database's version, or 0 if no migration has run.
    ///
    /// - Throws: `.invalid` if the schema is older than the first release's, because no migration starts from there.
    static func version(_ db: any Connection) throws(StoreError) -> Int {
        let version = try db.one("SELECT COALESCE(MAX(version), 0) FROM schema_version").decode(Int.self)
        guard version == 0 || version >= firstVersion else {
            throw StoreError(
                .invalid,
                "The database is older than Quorum's first release (schema \(version), this one needs at least "
                    + "\(firstVersion)); run quorum serve of release 1.3.0 once to migrate it.")
        }
        return version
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
        let appliedVersion = try supportedVersion(db)
        for (version, migration) in zip(firstVersion..., migrations) where version > appliedVersion {
            try migration.run(db)
            try db.run("INSERT INTO schema_version (version) VALUES ($1)", version)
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
