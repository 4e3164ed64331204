package import QuorumCore
import ServiceRecords

/// A summary of the revocations that were replayed on a restored database.
package struct AppliedRevocations: Sendable, Hashable, CustomStringConvertible {
    /// The number of revocations of each kind that had an effect.
    package private(set) var counts: [Revocation.Kind: Int] = [:]

    package var isEmpty: Bool { counts.isEmpty }

    fileprivate mutating func add(_ kind: Revocation.Kind) { counts[kind, default: 0] += 1 }

    package var description: String {
        let parts = Revocation.Kind.allCases.compactMap { kind in counts[kind].map { "\(kind.displayName): \($0)" } }
        return parts.isEmpty ? "nothing" : parts.joined(separator: ", ")
    }
}

extension ErasureStore {
    /// Replays the erasures and revocations that happened after this database was backed up. Idempotent.
    ///
    /// If any entry is new, all sessions are ended, because the log does not identify individual sessions.
    ///
    /// - Returns: nil if the database already has all entries.
    package func apply(_ entries: [RevocationEntry], at: Timestamp) async throws(StoreError) -> AppliedRevocations? {
        try await write { (db) throws(StoreError) -> AppliedRevocations? in
            var applied = AppliedRevocations()
            var hasNewEntries = false
            for entry in entries.sorted(by: { $0.key < $1.key }) {
                let (revocations, expiresAt) = try entry.parse()
                let added = try db.run(
                    """
                    INSERT INTO revocation (key, entry, expires_at, listed) VALUES ($1, $2, $3, 1)
                    ON CONFLICT (key) DO NOTHING
                    """, entry.key, entry.text, expiresAt)
                guard added == 1 else { continue }
                hasNewEntries = true
                for logged in revocations {
                    let revocation = logged.kind == .chunks ? try db.applicableForm(of: logged) : logged
                    if try db.apply(revocation, at: at) { applied.add(revocation.kind) }
                }
            }
            guard hasNewEntries else { return nil }
            if try db.run("DELETE FROM session") > 0 { applied.add(.session) }
            db.audit("revocations.applied", "service", detail: "\(applied)", by: nil, at: at)
            return applied
        }
    }
}

extension ErasureStore.Transaction {
    /// - Returns: Whether the database still had the revoked object.
    fileprivate func apply(_ revocation: Revocation, at: Timestamp) throws(StoreError) -> Bool {
        let id = revocation.id
        let createdAt = revocation.createdAt
        switch revocation.kind {
        case .source, .chunks, .media:
            return try applyToSource(revocation, at: at)
        case .account, .access, .password:
            let user = UserID(id)
            guard
                let row = try first(
                    "SELECT password_hash FROM account WHERE id = $1 AND created_at = $2 AND erased_at IS NULL", user,
                    createdAt)
            else { return false }
            switch revocation.kind {
            case .account: _ = try erase(user, at: at)
            case .access: try revokeAccess(of: user)
            default:  // .password
                let hash = try row.decode(String.self)
                guard !hash.isEmpty, hash != AccountStore.noPassword else { return false }
                try run("UPDATE account SET password_hash = $2 WHERE id = $1", user, AccountStore.noPassword)
            }
            return true
        case .member:
            return try run(
                "DELETE FROM membership WHERE account = $1 AND since = $2 AND project = $3", id, createdAt,
                revocation.project) > 0
        case .role:
            return try run(
                "UPDATE membership SET role = $4 WHERE account = $1 AND since = $2 AND project = $3 AND role <> $4",
                id,
                createdAt, revocation.project, revocation.role) > 0
        case .project: return try replayDeletionStep(revocation, at: at)
        case .suggestions: return try replaySuggestions(revocation, at: at)
        case .name: return try replayMention(revocation, at: at)
        case .webhook: return try replayWebhookStep(revocation, at: at)
        case .model:
            guard try exists("SELECT 1 FROM project WHERE id = $1 AND created_at = $2", id, createdAt) else {
                return false
            }
            return try disconnectModel(of: ProjectID(id), at: at)
        case .captions, .trainedModel, .export: return try applyToJob(revocation, at: at)
        case .pause, .resumption: return try replayPause(revocation, at: at)
        case .upload: return try run("DELETE FROM upload WHERE id = $1 AND created_at = $2", id, createdAt) > 0
        case .token: return try run("DELETE FROM api_token WHERE id = $1 AND created_at = $2", id, createdAt) > 0
        case .invitation:
            return try run("DELETE FROM invitation WHERE id = $1 AND created_at = $2", id, createdAt) > 0
        case .identity: return try run("DELETE FROM identity WHERE id = $1 AND connected_at = $2", id, createdAt) > 0
        // The caller ends all sessions at once.
        case .session: return false
        }
    }

    /// Deletes what a job has stored. A job that the backup has caught unfinished must not store it again.
    private func applyToJob(_ revocation: Revocation, at: Timestamp) throws(StoreError) -> Bool {
        let found: Job? = try fetchFirst(
            "SELECT \(Job.columns) FROM job j WHERE j.id = $1 AND j.created_at = $2", revocation.id,
            revocation.createdAt)
        guard let job = found else { return false }
        let isUnfinished = job.state == .queued || job.state == .running
        if isUnfinished { try endJob(job.id, as: .cancelled, because: "It was cancelled.", at: at) }
        let revocations =
            switch revocation.kind {
            case .captions: try removeCaptions([job.id], as: .deleted, by: nil, at: at)
            case .export: try removeExport(madeBy: job, as: .deleted, by: nil, at: at)
            default: try removeModel(of: training(job.id), as: .deleted, by: nil, at: at)
            }
        return isUnfinished || !revocations.isEmpty
    }

    private func applyToSource(_ revocation: Revocation, at: Timestamp) throws(StoreError) -> Bool {
        let row = try first(
            "SELECT \(Source.columns), s.media_erased_at FROM source s WHERE s.id = $1 AND s.created_at = $2",
            revocation.id, revocation.createdAt)
        guard let (source, mediaErasedAt) = try row?.decode(Source.self, Timestamp?.self) else { return false }
        switch revocation.kind {
        case .chunks: try replay(ErasedChunks(revocation), in: source, at: at)
        // A source that is not chunked yet has nothing but its media, so the default case erases it entirely.
        case .media where source.state == .ready:
            let scope = revocation.details.first.flatMap(ExpiredSource.Scope.init) ?? .media
            guard mediaErasedAt == nil || scope == .fields else { return false }
            try erase([ExpiredSource(source: source, scope: scope)], of: source.project, at: at)
            try discardWithoutMedia(source, at: at)
        default:
            let kind = revocation.details.first.flatMap(Tombstone.Kind.init)
            try lockProject(source.project)
            let id = try insertTombstone(kind ?? .source, in: source.project, by: nil, at: at)
            _ = try erase(.rest, of: .source(source.id), under: id, in: source.project, at: at)
            try completeErasure(id, in: source.project, at: at)
        }
        return true
    }

    /// Discards the source's undecided tasks, which cannot be answered without their audio.
    private func discardWithoutMedia(_ source: Source, at: Timestamp) throws(StoreError) {
        let tasks: [TaskID] = try fetchAll(
            """
            SELECT t.id FROM task t JOIN chunk c ON c.id = t.chunk
            WHERE c.source = $1 AND t.state <> 'settled' AND t.discarded = 0
            """, source.id)
        try decide(lockTasks(tasks).values, in: project(source.project), at: at)
    }
}

extension Revocation {
    /// The project ID of a `.member` or `.role` revocation.
    fileprivate var project: Int64? { details.first.flatMap { Int64($0) } }

    /// The new role of a `.role` revocation.
    fileprivate var role: String { details.last ?? "" }
}

extension Revocation.Kind {
    /// The name shown to operators and written to the audit log.
    fileprivate var displayName: String {
        switch self {
        case .source: "files"
        case .chunks: "parts of files"
        case .media: "expired recordings"
        case .suggestions: "suggestions of transcripts"
        case .upload: "unfinished uploads"
        case .name: "mentions of speakers"
        case .account: "accounts erased"
        case .access: "accounts disabled or reset"
        case .password: "passwords changed"
        case .member: "members removed"
        case .role: "roles changed"
        case .project: "projects deleted or restored"
        case .webhook: "webhooks deleted, paused or resumed"
        case .model: "models disconnected"
        case .captions: "captions"
        case .trainedModel: "trained models"
        case .export: "exports"
        case .pause: "annotators paused"
        case .resumption: "annotators resumed"
        case .token: "tokens"
        case .invitation: "invitations"
        case .identity: "connections to a provider"
        case .session: "log-ins"
        }
    }
}
