package import QuorumCore
package import ServiceRecords

/// The maximum number of attempts to freeze a version when concurrent changes force a restart.
private let maxAttempts = 10

extension VersionStore {
    /// Takes an immutable snapshot of a project's settled tasks and settings, and assigns whole groups to splits.
    ///
    /// Splits are determined by the groups, ratios and seed. A group keeps its split from any earlier version
    /// with the same ratios and seed, so training data never leaks into a later test set. Freezing identical content returns
    /// the existing version.
    ///
    /// The content is read from one snapshot and written in batches, so other writers are not blocked. Examples are
    /// left out if their audio was erased, or if their source lacks a required consent or licence.
    ///
    /// - Parameters:
    ///   - includingGold: Whether to include gold tasks, labeled with their gold answers.
    ///   - keepingSplits: Whether examples keep the splits that they were imported with (see `SplitPlan`).
    ///   - filter: Selects the tasks, if not all are wanted. The version records it.
    /// - Throws: `.conflict` if no task is settled.
    package func freeze(
        project: ProjectID, ratios: SplitRatios, seed: UInt64, includingGold: Bool = false, keepingSplits: Bool = false,
        matching filter: VersionFilter? = nil, by admin: UserID, at: Timestamp
    ) async throws(StoreError) -> DatasetVersion {
        let request = FreezeRequest(
            project: project, ratios: ratios, seed: seed, includesGold: includingGold, keepsSplits: keepingSplits,
            filter: filter, admin: admin,
            at: at)
        return try await freeze(request).version
    }

    /// Freezes a version whose splits keep the texts together that `search` ties.
    ///
    /// - Parameter judge: The model whose latest verdicts label the tasks that nobody has answered.
    package func freeze(
        project: ProjectID, ratios: SplitRatios, seed: UInt64, includingGold: Bool, keepingSplits: Bool,
        matching filter: VersionFilter?, judge: String? = nil, tying search: TextTies.Search?, by admin: UserID,
        at: Timestamp
    ) async throws(StoreError) -> FreezeResult {
        try await freeze(
            FreezeRequest(
                project: project, ratios: ratios, seed: seed, includesGold: includingGold, keepsSplits: keepingSplits,
                filter: filter, admin: admin, at: at, judge: judge, tieSearch: search))
    }

    func freeze(_ request: FreezeRequest) async throws(StoreError) -> FreezeResult {
        let project = request.project
        let at = request.at
        let start = ContinuousClock.now
        for _ in 0..<maxAttempts {
            try await OperationStore(database: database).finish(in: project, at: at)
            // Freeze one version at a time, because each needs two connections.
            let result = try await database.freezeLock.withLock("") { () async throws(StoreError) in
                try await self.attemptFreeze(request, at: at.advanced(by: ContinuousClock.now - start))
            }
            if let result { return result }
        }
        throw StoreError(
            .unavailable,
            "Data in this project kept being erased, relabeled or taken back during freezing; try again in a few "
                + "minutes.")
    }

    /// What `freeze` would divide, given the same arguments.
    package func previewSplits(
        project: ProjectID, ratios: SplitRatios, seed: UInt64, includingGold: Bool, keepingSplits: Bool,
        matching filter: VersionFilter?, judge: String? = nil, by admin: UserID, at: Timestamp
    ) async throws(StoreError) -> SplitPreview {
        let request = FreezeRequest(
            project: project, ratios: ratios, seed: seed, includesGold: includingGold, keepsSplits: keepingSplits,
            filter: filter, admin: admin, at: at, judge: judge)
        try await OperationStore(database: database).finish(in: project, at: at)
        return try await read { (db) throws(StoreError) in
            var preview = try SplitPreview(of: request, in: db)
            try preview.readTexts(from: db)
            return preview
        }
    }

    /// - Returns: nil if data in the project was erased, relabeled or retracted in the meantime.
    private func attemptFreeze(_ request: FreezeRequest, at: Timestamp) async throws(StoreError) -> FreezeResult? {
        let id = try await write { (db) throws(StoreError) in try db.beginVersion(request, at: at) }
        let renewal = Task { await renewLease(of: id, begunAt: at) }
        defer { renewal.cancel() }
        do throws(StoreError) {
            let result = try await copy(request, to: id)
            if result?.version.id != id { try await removeUnfinished(id) }
            return result
        } catch {
            try await removeUnfinished(id)
            throw error
        }
    }

    /// Fills the placeholder version `id` from one snapshot and finishes it.
    ///
    /// - Returns: That version, an existing one with the same content, or nil if an operation came in between.
    private func copy(_ request: FreezeRequest, to id: VersionID) async throws(StoreError) -> FreezeResult? {
        let copied: CopiedVersion?
        do throws(StoreError) {
            copied = try await read { (db) throws(StoreError) in
                guard try db.operations(of: request.project).isEmpty else { return nil }
                let content = try FrozenContent(of: request, in: db)
                if let existing = try db.version(of: request.project, digest: content.summary.digest) {
                    return .existing(
                        FreezeResult(version: existing, divided: content.divided, unjudged: content.unjudged))
                }
                try content.write(to: id, from: db, over: self)
                if request.filter == nil { try copyUnsettledVotes(in: request.project, to: id, from: db) }
                return .complete(content.summary, content.divided, unjudged: content.unjudged)
            }
        } catch {
            // A foreign key violation means that rows were erased or retracted after the snapshot.
            guard error.code == .notFound else { throw error }
            return nil
        }
        switch copied {
        case nil: return nil
        case .existing(let result): return result
        case .complete(let summary, let divided, let unjudged):
            let version = try await write { (db) throws(StoreError) in try db.finishVersion(id, summary, request) }
            return version.map { FreezeResult(version: $0, divided: divided, unjudged: unjudged) }
        }
    }
}

/// A version, and what freezing found out about its splits.
package struct FreezeResult: Sendable {
    package let version: DatasetVersion
    package let divided: DividedTexts
    /// The number of unanswered tasks that were left out because the judge has no usable verdict.
    package let unjudged: Int
}

struct FreezeRequest: Sendable {
    let project: ProjectID
    let ratios: SplitRatios
    let seed: UInt64
    let includesGold: Bool
    let keepsSplits: Bool
    let filter: VersionFilter?
    let admin: UserID
    let at: Timestamp
    var judge: String?
    var tieSearch: TextTies.Search?
    /// Set for the snapshot of a training.
    var training: TrainingSplits?

    var isSnapshot: Bool { training != nil }
}

private enum CopiedVersion: Sendable {
    /// A version with the same content already exists.
    case existing(FreezeResult)
    case complete(FrozenContent.Summary, DividedTexts, unjudged: Int)
}

extension VersionStore.Transaction {
    /// Inserts a placeholder version that stays hidden until it is finished.
    ///
    /// - Parameter at: The start of this attempt. Authors can no longer withdraw their earlier answers.
    fileprivate func beginVersion(_ request: FreezeRequest, at: Timestamp) throws(StoreError) -> VersionID {
        // Waits for the transactions that have called `holdOffFreezing`.
        try lockProject(request.project)
        try requireActive(request.project)
        var random = SystemRandomNumberGenerator()
        let name = "unfinished-\(random.next())-\(random.next())"
        return try fetchOne(
            """
            INSERT INTO version (project, name, digest, train, validation, test, seed, examples, created_at, unfinished)
            VALUES ($1, $2, $2, $3, $4, $5, $6, 1, $7, 1) RETURNING id
            """, request.project, name, request.ratios.train, request.ratios.validation, request.ratios.test,
            String(request.seed), at)
    }

    /// Names a fully copied version and makes it visible.
    ///
    /// - Returns: The version, an identical one that was frozen in the meantime, or nil if data was erased or the
    ///   lease has ended.
    fileprivate func finishVersion(
        _ id: VersionID, _ summary: FrozenContent.Summary, _ request: FreezeRequest
    ) throws(StoreError) -> DatasetVersion? {
        // The locks keep version names unique and wait for any erasure in progress.
        try lockProject(request.project)
        _ = try storageRules(of: request.project, locking: true)
        guard try lastErasure(in: request.project) == summary.lastErasure else { return nil }
        // Relabeling keeps the former answers only for the rows of a version that exist by then.
        guard try lastRelabeling(in: request.project) == summary.lastRelabeling else { return nil }
        if let existing = try version(of: request.project, digest: summary.digest) { return existing }
        let name = try nextVersionName(in: request.project)
        let contested: Int = try fetchOne(
            "SELECT COUNT(*) FROM task WHERE project = $1 AND state = 'contested'", request.project)
        let finished = try run(
            """
            UPDATE version SET name = $2, digest = $3, parent = $4, examples = $5, task_filter = $6, created_at = $7,
                keeps_splits = $8, contested = $9, test_origin = $10, is_snapshot = $11, unfinished = 0
            WHERE id = $1 AND is_abandoned = 0
            """, id, name, summary.digest, summary.parent, summary.examples, request.filter?.json, request.at,
            request.keepsSplits, request.filter == nil ? contested : 0, summary.testOrigin.rawValue, request.isSnapshot)
        guard finished == 1 else { return nil }
        try insert(summary.caveats, of: id)
        try summary.judge?.insert(into: id, in: self)
        if !request.isSnapshot {
            try enqueueWebhookEvent(
                .versionFrozen, in: request.project,
                WebhookEventData().with("version", name).with("digest", summary.digest)
                    .with("examples", Int64(summary.examples)), at: request.at)
        }
        audit("version.frozen", "version \(id)", detail: "\(name) \(summary.digest)", by: request.admin, at: request.at)
        return try version(of: request.project, digest: summary.digest)
    }

    func nextVersionName(in project: ProjectID) throws(StoreError) -> String {
        let count: Int = try fetchOne("SELECT COUNT(*) FROM version WHERE project = $1 AND unfinished = 0", project)
        return "v\(count + 1)"
    }

    func version(of project: ProjectID, digest: String) throws(StoreError) -> DatasetVersion? {
        try fetchFirst(
            """
            SELECT \(DatasetVersion.columns) FROM version v
            WHERE v.project = $1 AND v.digest = $2 AND v.unfinished = 0
            """, project, digest)
    }
}

extension ExportTracing {
    func lastErasure(in project: ProjectID) throws(StoreError) -> Int64 {
        try fetchOne("SELECT COALESCE(MAX(id), 0) FROM erasure WHERE project = $1", project)
    }
}

extension LabelingStore.Transaction {
    /// Keeps a freeze from starting until this transaction ends. One that is under way has read the answers but not yet
    /// stored its votes, so it could not keep an answer that changes now.
    func holdOffFreezing(_ project: ProjectID, at: Timestamp) throws(StoreError) {
        try lockProject(project)
        guard try !isFreezing(project, at: at) else {
            throw StoreError(.taskClosed, "A version is being frozen; correct this answer again when it is done.")
        }
    }
}
