package import QuorumCore
package import ServiceRecords

extension SourceStore {
    /// Returns whether a project's sources are recordings, texts or both.
    package func mediaKinds(in project: ProjectID) async throws(StoreError) -> Set<MediaKind> {
        let kinds: [MediaKind] = try await readAll(
            "SELECT DISTINCT kind FROM source WHERE project = $1 AND state = 'ready' AND kind IS NOT NULL", project)
        return Set(kinds)
    }

    /// Returns the text of the project's first task that has not been erased.
    package func firstText(in project: ProjectID) async throws(StoreError) -> String? {
        let texts: [String?] = try await readAll(
            """
            SELECT c.text FROM task t JOIN chunk c ON c.id = t.chunk
            WHERE t.project = $1 AND t.chunk <> 0 AND c.erasure IS NULL ORDER BY t.id LIMIT 1
            """, project)
        return texts.first ?? nil
    }

    /// Adds a source and queues its chunking job.
    ///
    /// Uploading a failed file again retries it under the same ID.
    ///
    /// - Throws: `.conflict` if the project has an identical file, or `.invalid` or `.quotaFull` if its storage rules
    ///   reject this one.
    package func addSource(_ new: NewSource, by admin: UserID, at: Timestamp) async throws(StoreError) -> Source {
        try await write { (db) throws(StoreError) in
            _ = try db.project(new.project)
            try db.reserve(new.bytes, in: new.project, filename: new.filename, details: new.details)
            return try db.source(db.addSource(new, by: admin, at: at))
        }
    }

    /// Deletes a failed source with its jobs and failure message. The audit log still shows that it existed.
    ///
    /// - Throws: `.conflict` if the source has not failed, because answers may depend on it.
    package func removeFailedSource(
        _ id: SourceID, in project: ProjectID, by admin: UserID, at: Timestamp
    ) async throws(StoreError) {
        try await revoke { (db) throws(StoreError) in
            let row = try db.one(
                """
                SELECT state, filename, created_at FROM source
                WHERE id = $1 AND project = $2 \(db.dialect.forUpdate)
                """,
                id,
                project, or: StoreError(.notFound, "The project has no source \(id)."))
            let (state, filename, createdAt) = try row.decode(SourceState.self, String.self, Timestamp.self)
            guard state == .failed else {
                throw StoreError(.conflict, "\"\(filename)\" did not fail; only failed files can be removed.")
            }
            try db.recordRevocations([Revocation(.source, id, createdAt: createdAt)], at: at)
            try db.applyRules(of: .source, to: id, at: at)
            db.audit("source.removed", "source \(id)", by: admin, at: at)
        }
    }

    /// Returns whether any source or field needs this blob. Failed sources and those with erased media do not.
    package func isInUse(sha256: String) async throws(StoreError) -> Bool {
        try await readExists(
            """
            SELECT 1 FROM source WHERE sha256 = $1 AND state <> 'failed' AND origin = 'upload'
            AND media_erased_at IS NULL AND blob_erased_at IS NULL
            UNION ALL SELECT 1 FROM caption_file WHERE sha256 = $1
            UNION ALL SELECT 1 FROM chunk_file WHERE sha256 = $1 LIMIT 1
            """, sha256)
    }

    /// Returns the project's sources, oldest first.
    package func all(in project: ProjectID) async throws(StoreError) -> [Source] {
        try await read { (db) throws(StoreError) in
            _ = try db.project(project)
            return try db.fetchAll("SELECT \(Source.columns) FROM source s WHERE s.project = $1 ORDER BY s.id", project)
        }
    }

    /// nil if an operator added the source, or its uploader was erased.
    package func uploader(of source: SourceID) async throws(StoreError) -> UserID? {
        try await read { (db) throws(StoreError) in
            try db.fetchFirst("SELECT uploader FROM source WHERE id = $1 AND uploader IS NOT NULL", source)
        }
    }

    package func source(_ id: SourceID) async throws(StoreError) -> Source {
        try await read { (db) throws(StoreError) in try db.source(id) }
    }
}

extension SourceStore.Transaction {
    func source(_ id: SourceID) throws(StoreError) -> Source {
        try fetchOne(
            "SELECT \(Source.columns) FROM source s WHERE s.id = $1", id,
            or: StoreError(.notFound, "There is no source \(id)."))
    }

    /// Adds a source and queues its chunking job. The caller must have checked the quota.
    func addSource(_ new: NewSource, by uploader: UserID, at: Timestamp) throws(StoreError) -> SourceID {
        let existing = try rejectDuplicate(new.sha256, stream: new.cutting.stream, in: new.project)
        let id: SourceID
        if let existing {
            try retry(existing, with: new, by: uploader)
            id = existing
        } else {
            id = try insert(new, by: uploader, at: at)
        }
        try markIfCompanion(id, new)
        try run(
            "INSERT INTO job (project, kind, source, state, created_at) VALUES ($1, 'chunk', $2, 'queued', $3)",
            new.project, id, at)
        audit("source.added", "source \(id)", detail: new.sha256, by: uploader, at: at)
        return id
    }

    /// - Returns: The failed source with the same content, if any.
    /// - Throws: `.conflict` if a source with the same content exists and has not failed.
    @discardableResult
    func rejectDuplicate(_ sha256: String, stream: Int?, in project: ProjectID) throws(StoreError) -> SourceID? {
        guard
            let existing = try first(
                "SELECT id, filename, state FROM source WHERE project = $1 AND sha256 = $2 \(dialect.forUpdate)",
                project, sha256)
        else { return nil }
        let (id, filename, state) = try existing.decode(SourceID.self, String.self, SourceState.self)
        if state != .failed, stream != nil, try source(id).cutting.stream != stream {
            throw StoreError(
                .conflict,
                "The project already has this file as \"\(filename)\"; erase it to choose another audio track.")
        }
        guard state == .failed else {
            throw StoreError(.conflict, "The project already has this file as \"\(filename)\"; there is nothing to do.")
        }
        return id
    }

    fileprivate func insert(_ new: NewSource, by uploader: UserID, at: Timestamp) throws(StoreError) -> SourceID {
        try fetchOne(
            """
            INSERT INTO source (project, filename, sha256, bytes, state, group_name, language, licence, consent,
                                created_at, uploader, cutting, splits_channels, audio_stream)
            VALUES ($1, $2, $3, $4, 'queued', $5, $6, $7, $8, $9, $10, $11, $12, $13) RETURNING id
            """,
            new.project, new.filename, new.sha256, new.bytes, new.details.group, new.details.language,
            new.details.licence, new.details.consent, at, uploader, new.cutting.kind.rawValue,
            new.cutting.splitsChannels, new.cutting.stream)
    }

    /// Queues a source without chunks again, under the name and details of another upload of its file.
    func retry(_ id: SourceID, with new: NewSource, by uploader: UserID?) throws(StoreError) {
        try run("DELETE FROM source_segment WHERE source = $1", id)
        try run(
            """
            UPDATE source SET state = 'queued', failure = NULL, filename = $2, group_name = $3, language = $4,
                              licence = $5, consent = $6, uploader = $7, cutting = $8, splits_channels = $9,
                              audio_stream = $10
            WHERE id = $1
            """,
            id, new.filename, new.details.group, new.details.language, new.details.licence, new.details.consent,
            uploader, new.cutting.kind.rawValue, new.cutting.splitsChannels, new.cutting.stream)
    }
}

extension ProjectReading {
    /// - Parameter condition: A condition on `source s`, in which `$2` is `argument`.
    func sources(in project: ProjectID, where condition: String, _ argument: any SQLConvertible) throws(StoreError)
        -> [Source]
    {
        try fetchAll(
            "SELECT \(Source.columns) FROM source s WHERE s.project = $1 AND \(condition) ORDER BY s.id", project,
            argument)
    }
}

extension Source: RowRecord {
    /// Columns of `source s`.
    static let columns: ColumnList = """
        s.id, s.project, s.filename, s.sha256, s.bytes, s.kind, s.state, s.failure, \(SourceDetails.columns), \
        s.duration, s.created_at, \(Cutting.columns), s.warnings
        """

    init(row: inout Row) throws(StoreError) {
        try self.init(
            id: row.next(), project: row.next(), filename: row.next(), sha256: row.next(), bytes: row.next(),
            kind: row.next(), state: row.next(), failure: row.next(), details: row.next(), duration: row.next(),
            createdAt: row.next(), cutting: row.next())
        let lines: String? = try row.next()
        warningMessages = lines?.split(separator: "\n").map { Message(stored: String($0)) } ?? []
    }
}

extension Cutting: RowRecord {
    /// Columns of `source s` or `upload s`.
    static let columns: ColumnList = "s.cutting, s.splits_channels, s.audio_stream"

    init(row: inout Row) throws(StoreError) {
        self = try Cutting(kind: row.next(), splitsChannels: row.next()).with(stream: row.next())
    }
}

extension SourceDetails: RowRecord {
    /// Columns of `source s` or `upload s`.
    static let columns: ColumnList = "s.group_name, s.language, s.licence, s.consent"

    init(row: inout Row) throws(StoreError) {
        try self.init(group: row.next(), language: row.next(), licence: row.next(), consent: row.next())
    }
}
