package import QuorumCore
package import ServiceRecords

/// A source whose retention period has ended.
package struct ExpiredSource: Sendable, Hashable {
    package enum Scope: String, Sendable {
        /// The upload and its audio chunks. Texts and labels are kept.
        case media
        /// The whole source, which failed to chunk.
        case draft
        /// The pictures and recordings in the fields of its tasks.
        case fields
    }

    package let source: Source
    package let scope: Scope
}

extension ErasureStore {
    package func expiredSources(of project: ProjectID, at: Timestamp) async throws(StoreError) -> [ExpiredSource] {
        try await read { (db) throws(StoreError) in
            _ = try db.project(project)
            return try db.expiredSources(of: project, at: at)
        }
    }

    /// The sources whose files in fields would be due, or nil unless the project spares such files.
    package func sparedSources(of project: ProjectID, at: Timestamp) async throws(StoreError) -> [ExpiredSource]? {
        try await read { (db) throws(StoreError) in
            guard try db.sparesFieldFiles(project), try !db.project(project).form.fileFields.isEmpty else { return nil }
            return try db.expiredSources(of: project, at: at, withSpared: true).filter { $0.scope == .fields }
        }
    }

    /// Ends the sparing of files in fields.
    ///
    /// - Throws: `.conflict` if more sources are due than the manager has seen.
    package func extendRetention(of project: ProjectID, havingSeen count: Int, by manager: UserID, at: Timestamp)
        async throws(StoreError)
    {
        guard let due = try await sparedSources(of: project, at: at) else { return }
        guard due.count <= count else {
            throw StoreError(.conflict, "More files are due than you have seen; look at the list again.", field: "due")
        }
        try await write { (db) throws(StoreError) in
            try db.run("UPDATE project SET spares_field_files = 0 WHERE id = $1", project)
            db.audit(
                "retention.extended", "project \(project)", detail: "\(due.count) sources due", by: manager, at: at)
        }
    }

    /// Erases the expired sources of all projects. Files are only scheduled for deletion; see `erasedFiles(limit:)`.
    ///
    /// - Returns: The number of expired sources.
    package func applyRetention(at: Timestamp) async throws(StoreError) -> Int {
        let projects: [ProjectID] = try await readAll(
            "SELECT project FROM storage_rule WHERE media_days IS NOT NULL OR draft_days IS NOT NULL")
        var count = 0
        for project in projects {
            // The query is slow on large projects and a write blocks annotators, so check in a read first.
            let due = Set(try await expiredSources(of: project, at: at).map(\.source.id)).sorted()
            for batch in due.batches(of: 100) {
                count += try await revoke { (db) throws(StoreError) in
                    // The lock serialises workers. The second one finds nothing left to erase.
                    _ = try db.storageRules(of: project, locking: true)
                    // An unfinished undo may be about to reopen their tasks, and an unfinished copy needs their files.
                    guard try db.operations(of: project).isEmpty else { return 0 }
                    let expired = try db.expiredSources(of: project, among: Array(batch), at: at)
                    if !expired.isEmpty {
                        try db.recordRevocations(expired.map(Revocation.init), at: at)
                        try db.erase(expired, of: project, at: at)
                    }
                    return expired.count
                }
            }
        }
        return count
    }
}

extension ErasureStore.Transaction {
    /// SQL for the time at which the last task of `source s` was labeled or discarded.
    private static var lastDecision: String {
        """
        SELECT MAX(CASE WHEN t.discarded = 1 THEN a.created_at ELSE d.decided_at END)
        FROM chunk c JOIN task t ON t.chunk = c.id LEFT JOIN consensus d ON d.task = t.id
        LEFT JOIN adjudication a ON a.task = t.id AND a.action = 'discard' AND a.undone_at IS NULL
        WHERE c.source = s.id
        """
    }

    /// SQL for the time at which a task of `source s` was first frozen in a listed version. A judge's verdict does not
    /// count, because the labels that people give later would then expire before a version has them.
    private static var firstVersion: String {
        """
        SELECT MIN(v.created_at) FROM chunk c JOIN task t ON t.chunk = c.id
        JOIN version_example e ON e.task = t.id JOIN version v ON v.id = e.version AND \(ListedVersions.condition)
        WHERE c.source = s.id AND e.is_verdict = 0
        """
    }

    /// SQL condition: `source s` has a labeled task.
    private static var hasLabel: String {
        """
        EXISTS (SELECT 1 FROM chunk c JOIN task t ON t.chunk = c.id
                WHERE c.source = s.id AND t.state = 'settled' AND t.discarded = 0)
        """
    }

    fileprivate func sparesFieldFiles(_ project: ProjectID) throws(StoreError) -> Bool {
        try exists("SELECT 1 FROM project WHERE id = $1 AND spares_field_files = 1", project)
    }

    /// - Parameter batch: Sources in ascending order, beyond which none is looked at.
    fileprivate func expiredSources(
        of project: ProjectID, among batch: [SourceID] = [], at: Timestamp, withSpared: Bool = false
    ) throws(StoreError) -> [ExpiredSource] {
        func sources(where condition: String, _ time: Timestamp) throws(StoreError) -> [Source] {
            try fetchAll(
                """
                SELECT \(Source.columns) FROM source s
                WHERE s.project = $1 AND s.id BETWEEN $3 AND $4 AND \(condition) ORDER BY s.id
                """,
                project, time, batch.first?.value ?? 0, batch.last?.value ?? Int64.max)
        }
        let rules = try storageRules(of: project).retention
        var expired: [ExpiredSource] = []
        if let days = rules.mediaDays {
            let retentionStart =
                switch rules.mediaAfter {
                case .settled: Self.lastDecision
                // A source without labels is never frozen, so fall back to its last decision.
                case .frozen:
                    """
                    COALESCE((\(Self.firstVersion)), CASE WHEN NOT \(Self.hasLabel) THEN (\(Self.lastDecision)) END)
                    """
                }
            var scopes: [(ExpiredSource.Scope, String)] = [
                (.media, "s.origin = 'upload' AND s.media_erased_at IS NULL")
            ]
            if try !self.project(project).form.fileFields.isEmpty, try !sparesFieldFiles(project) || withSpared {
                scopes.append(
                    (
                        .fields,
                        "EXISTS (SELECT 1 FROM chunk c JOIN chunk_file f ON f.chunk = c.id WHERE c.source = s.id)"
                    ))
            }
            for (scope, hasFiles) in scopes {
                expired += try sources(
                    where: """
                        s.state = 'ready' AND \(hasFiles) AND (\(retentionStart)) <= $2
                        AND NOT EXISTS (
                            SELECT 1 FROM chunk c JOIN task t ON t.chunk = c.id
                            WHERE c.source = s.id AND t.state <> 'settled' AND t.discarded = 0)
                        """, at.earlier(byDays: days)
                ).map { ExpiredSource(source: $0, scope: scope) }
            }
        }
        if let days = rules.draftDays {
            expired += try sources(
                where: """
                    s.state = 'failed'
                    AND COALESCE((SELECT MAX(j.finished_at) FROM job j WHERE j.source = s.id), s.created_at) <= $2
                    """, at.earlier(byDays: days)
            ).map { ExpiredSource(source: $0, scope: .draft) }
        }
        return expired
    }

    func erase(_ expired: [ExpiredSource], of project: ProjectID, at: Timestamp) throws(StoreError) {
        let id: Int64 = try fetchOne(
            "INSERT INTO erasure (project, kind, sources, created_at) VALUES ($1, 'retention', $2, $3) RETURNING id",
            project, expired.count, at)
        for entry in expired {
            let sourceID = entry.source.id
            switch entry.scope {
            case .draft: try removeSource(sourceID, at: at)
            case .fields: try removeFieldFiles(of: sourceID, under: id)
            case .media:
                try scheduleDeletion(of: .blob(entry.source.sha256))
                try scheduleDeletion(of: .media("\(sourceID)"))
                // Chunks without text are the recordings.
                try recordLosses(where: "c.source = $1 AND c.text IS NULL", sourceID, under: id)
                try removeModels(trainedOn: "c.source = $1", sourceID, under: id, at: at)
                try run("UPDATE source SET media_erased_at = $2 WHERE id = $1", sourceID, at)
                try run("DELETE FROM chunk_profile WHERE chunk IN (SELECT id FROM chunk WHERE source = $1)", sourceID)
            }
            audit(
                "source.expired", "source \(sourceID)", detail: "\(entry.scope.rawValue) erasure \(id)", by: nil, at: at
            )
        }
        try run(
            """
            UPDATE erasure SET examples =
                (SELECT COALESCE(CAST(SUM(o.examples) AS BIGINT), 0) FROM version_erasure o WHERE o.erasure = $1)
            WHERE id = $1
            """, id)
        for row in try all("SELECT version FROM version_erasure WHERE erasure = $1", id) {
            try removeResults(of: row.decode(), at: at)
        }
    }

    /// A file is deleted once no other task shows it.
    private func removeFieldFiles(of source: SourceID, under erasure: Int64) throws(StoreError) {
        let hasFiles = "c.source = $1 AND EXISTS (SELECT 1 FROM chunk_file f WHERE f.chunk = c.id)"
        let chunks = "SELECT c.id FROM chunk c WHERE \(hasFiles)"
        try recordLosses(where: hasFiles, source, under: erasure)
        try run("UPDATE chunk SET files_erased = 1 WHERE id IN (\(chunks))", source)
        let files: [String] = try fetchAll("DELETE FROM chunk_file WHERE chunk IN (\(chunks)) RETURNING sha256", source)
        for file in Set(files).sorted() { try scheduleDeletion(of: .blob(file)) }
    }
}

extension Revocation {
    fileprivate init(_ expired: ExpiredSource) {
        self.init(
            expired.scope == .draft ? .source : .media, expired.source.id, createdAt: expired.source.createdAt,
            details: expired.scope == .fields ? [expired.scope.rawValue] : [])
    }
}

extension Timestamp {
    func earlier(byDays days: Int) -> Timestamp {
        Timestamp(milliseconds: milliseconds - Int64(days) * 86_400_000)
    }
}
