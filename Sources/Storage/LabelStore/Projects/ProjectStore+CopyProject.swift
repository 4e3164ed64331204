package import QuorumCore
package import ServiceRecords

/// The number of tasks that are copied per transaction.
private let batchSize = ProjectOperation.batchSize(usually: 1000)

/// The tables that hold a project's other settings, with their columns besides `project`.
private let settingTables: [(table: String, columns: ColumnList)] = [
    ("retraining", "threshold"),
    ("storage_rule", StorageRules.columns),
    ("transcription_aid", TranscriptionAids.columns),
]

/// What a copy of a project gets besides its settings, guidelines and labels.
package struct CopyOptions: OptionSet, Sendable {
    package static let members = CopyOptions(rawValue: 1)
    /// The files and items, as new tasks without answers, predictions or gold answers.
    package static let data = CopyOptions(rawValue: 2)

    package let rawValue: Int

    package init(rawValue: Int) {
        self.rawValue = rawValue
    }
}

extension ProjectStore {
    /// Creates a project with the settings of another. The two are independent from then on.
    ///
    /// Uploads share their blobs. Recordings are queued to be chunked again, so that each project has its own audio
    /// files to erase. The tasks of texts are added by an operation. Private tasks are left out.
    ///
    /// - Throws: `.conflict` if the name is taken.
    package func copyProject(
        _ id: ProjectID, as name: String, with options: CopyOptions, by admin: UserID, at: Timestamp
    ) async throws(StoreError) -> Project {
        try await OperationStore(database: database).finish(in: id, at: at)
        return try await write { (db) throws(StoreError) in
            // The locks keep erasures and retention from removing a blob before the copy refers to it.
            let original = try db.lockProjectSettings(id)
            _ = try db.storageRules(of: id, locking: true)
            try db.archivalTime(of: id)
            let copy = try db.insert(NewProject(original, named: name, wording: db.wording(of: id)), by: admin, at: at)
            for (table, columns) in settingTables { try db.copyRows(of: table, columns, from: id, to: copy) }
            try db.run(
                """
                INSERT INTO spot_check_sample (project, share, seed, drawn_through)
                SELECT CAST($2 AS BIGINT), share, \(db.dialect.random), 0 FROM spot_check_sample WHERE project = $1
                """, id, copy)
            if options.contains(.members) { try db.copyMembers(of: id, to: copy, by: admin, at: at) }
            try db.run(
                """
                UPDATE project SET (spares_field_files, holdout_is_implied) =
                    (SELECT spares_field_files, holdout_is_implied FROM project WHERE id = $1)
                WHERE id = $2
                """,
                id, copy)
            if options.contains(.data) {
                try db.copySources(of: id, to: copy, at: at)
                try db.enqueue(.copy, id.value, in: copy)
            }
            db.audit("project.copied", "project \(copy)", detail: "from project \(id)", by: admin, at: at)
            return try db.project(copy)
        }
    }

    /// Adds the next batch of tasks to a copied project.
    func copyNextTasks(of operation: ProjectOperation) async throws(StoreError) {
        try await writeUnmarked { (db) throws(StoreError) in
            try db.step(operation) { () throws(StoreError) in try db.copyNextTasks(into: operation.project) }
        }
    }
}

extension TaskCopying {
    /// Returns the first of a project's sources that is still being copied, with the last ordinal that it has.
    private func nextCopy(into id: ProjectID) throws(StoreError) -> (source: SourceID, original: SourceID, last: Int)? {
        try first(
            """
            SELECT k.source, k.original, k.last_ordinal FROM source_copy k
            CROSS JOIN source s WHERE s.id = k.source AND s.project = $1 ORDER BY k.source LIMIT 1
            """, id)?.decode(SourceID.self, SourceID.self, Int.self)
    }

    /// - Returns: Whether more may be left.
    func copyNextTasks(into id: ProjectID) throws(StoreError) -> Bool {
        // An import could add the same items, and another process could copy the same batch.
        if let lock = dialect.lockImports { _ = try all(lock, id) }
        let project = try lockProjectSettings(id)
        var room = batchSize
        while room > 0 {
            guard let (source, original, last) = try nextCopy(into: id) else { return false }
            room -= max(1, try copyTasks(of: original, to: source, after: last, limit: room, in: project))
        }
        return true
    }
}

extension ProjectStore.Transaction {
    fileprivate func copyRows(
        of table: String, _ columns: ColumnList, from original: ProjectID, to copy: ProjectID
    ) throws(StoreError) {
        try run(
            """
            INSERT INTO \(table) (project, \(columns))
            SELECT CAST($2 AS BIGINT), \(columns) FROM \(table) WHERE project = $1
            """, original, copy)
    }

    fileprivate func copyMembers(
        of original: ProjectID, to copy: ProjectID, by admin: UserID, at: Timestamp
    ) throws(StoreError) {
        for row in try all(
            "SELECT account, role FROM membership WHERE project = $1 AND account <> $2 ORDER BY account", original,
            admin)
        {
            let (user, role) = try row.decode(UserID.self, ProjectRole.self)
            try addMember(user, to: copy, as: role, by: admin, at: at)
        }
        try copyRows(of: "member_skill", "account, skill", from: original, to: copy)
    }

    /// SQL for those of project `$1`.
    private static let sourcesWithPrivateTasks = """
        SELECT c.source FROM task t JOIN chunk c ON c.id = t.chunk
        WHERE t.id IN (\(Privacy.flaggedTasks)) AND \(Privacy.isPrivate)
        UNION SELECT p.id FROM source p WHERE p.project = $1 AND p.omits_private = 1
        """

    /// Copies the sources, except those that failed or are all private, and recordings whose files were erased.
    ///
    /// A copy has no answers, so only the companions that hold drafts are imported into it. Those of a recording with
    /// a private task are not, because they have its words and may cut it again.
    fileprivate func copySources(of original: ProjectID, to copy: ProjectID, at: Timestamp) throws(StoreError) {
        let columns = """
            filename, sha256, bytes, kind, group_name, language, licence, consent, uploader, origin, media_erased_at,
            cutting, splits_channels, audio_stream, warnings, import_as, import_cut, import_model, blob_erased_at
            """
        try run(
            """
            INSERT INTO source (project, created_at, state, omits_private, \(columns))
            SELECT CAST($2 AS BIGINT), CAST($3 AS BIGINT), CASE WHEN kind = 'text' THEN 'ready' ELSE 'queued' END,
                CASE WHEN id IN (\(Self.sourcesWithPrivateTasks)) THEN 1 ELSE 0 END, \(columns)
            FROM source WHERE project = $1 AND state <> 'failed'
            AND (kind = 'text' OR COALESCE(media_erased_at, blob_erased_at) IS NULL)
            AND COALESCE(import_as, 'predictions') = 'predictions'
            AND (id NOT IN (\(Self.sourcesWithPrivateTasks)) OR EXISTS (
                SELECT 1 FROM chunk c JOIN task t ON t.chunk = c.id
                WHERE c.source = source.id AND c.replaced_at IS NULL AND NOT \(Privacy.isPrivate)))
            AND id NOT IN (SELECT k.source FROM companion_recording k
            WHERE k.recording IN (\(Self.sourcesWithPrivateTasks)))
            ORDER BY id
            """, original, copy, at)
        try run(
            """
            INSERT INTO job (project, kind, source, created_at)
            SELECT project, 'chunk', id, created_at FROM source WHERE project = $1 AND state = 'queued' ORDER BY id
            """, copy)
        // A text's copy does not need the upload, and must not keep its private parts from being erased.
        try run(
            """
            UPDATE source SET blob_erased_at = $2
            WHERE project = $1 AND omits_private = 1 AND kind = 'text' AND origin = 'upload'
            """, copy, at)
        try copySegments(of: original, to: copy)
        try run(
            """
            INSERT INTO source_copy (source, original)
            SELECT s.id, o.id FROM source s JOIN source o ON o.project = $1 AND o.sha256 = s.sha256
            WHERE s.project = $2 AND s.state = 'ready'
            """, original, copy)
        try run(
            """
            INSERT INTO source_column (source, name)
            SELECT s.id, n.name FROM source s JOIN source_copy k ON k.source = s.id
            JOIN source_column n ON n.source = k.original WHERE s.project = $1
            """, copy)
        try run(
            """
            INSERT INTO source_header (source, ordinal, name, role)
            SELECT s.id, h.ordinal, h.name, h.role FROM source s JOIN source_copy k ON k.source = s.id
            JOIN source_header h ON h.source = k.original WHERE s.project = $1
            """, copy)
    }

    /// Lists the chunks of recordings as segments of their copies, wherever cutting again would lose something.
    private func copySegments(of original: ProjectID, to copy: ProjectID) throws(StoreError) {
        let columns = "ordinal, start_time, end_time, channel, item, speaker, group_name, metadata"
        let pairs = "source s JOIN source o ON o.project = $1 AND o.sha256 = s.sha256"
        try run(
            """
            INSERT INTO source_segment (source, \(columns))
            SELECT s.id, \(Chunk.position), c.start_time, c.end_time, c.channel, t.item, c.speaker, c.group_name,
                c.metadata
            FROM \(pairs) JOIN chunk c ON c.source = o.id JOIN task t ON t.chunk = c.id
            WHERE s.project = $2 AND c.media_key IS NOT NULL AND c.replaced_at IS NULL
                AND NOT \(Privacy.isPrivate) AND (o.cutting <> 'pauses' OR o.id IN (\(Self.sourcesWithPrivateTasks))
                    OR COALESCE(c.speaker, c.group_name, c.metadata) IS NOT NULL)
            UNION ALL
            SELECT s.id, g.ordinal, g.start_time, g.end_time, g.channel, g.item, g.speaker, g.group_name, g.metadata
            FROM \(pairs) JOIN source_segment g ON g.source = o.id WHERE s.project = $2
            """, original, copy)
    }
}

extension TaskCopying {
    /// Copies the chunks that follow the ordinal `last`, and gives each a new task.
    ///
    /// - Returns: The number of chunks that were read.
    fileprivate func copyTasks(
        of original: SourceID, to source: SourceID, after last: Int, limit: Int, in project: Project
    ) throws(StoreError) -> Int {
        let items: [Int: String?] = try fetchDictionary(
            """
            SELECT c.ordinal, t.item FROM chunk c JOIN task t ON t.chunk = c.id
            WHERE c.source = $1 AND c.ordinal > $2 ORDER BY c.ordinal LIMIT $3
            """, original, last, limit)
        let end = items.keys.max() ?? last
        let columns = ["ordinal", "first_unit", "end_unit", "text", "option_a", "option_b", "group_name", "metadata"]
        let chunks: [Int: ChunkID] = try fetchDictionary(
            """
            INSERT INTO chunk (source, \(columns.joined(separator: ", ")))
            SELECT CAST($2 AS BIGINT), \(columns.map { "c.\($0)" }.joined(separator: ", "))
            FROM chunk c JOIN task t ON t.chunk = c.id
            WHERE c.source = $1 AND c.ordinal > $3 AND c.ordinal <= $4
                AND c.files_erased = 0 AND NOT \(Privacy.isPrivate)
                AND NOT EXISTS (SELECT 1 FROM task n WHERE n.project = $5 AND n.item = t.item)
            ORDER BY c.ordinal ON CONFLICT DO NOTHING RETURNING ordinal, id
            """, original, source, last, end, project.id)
        try run(
            """
            INSERT INTO chunk_file (chunk, sha256, bytes)
            SELECT n.id, f.sha256, f.bytes FROM chunk c JOIN chunk_file f ON f.chunk = c.id
            JOIN chunk n ON n.source = $2 AND n.ordinal = c.ordinal
            WHERE c.source = $1 AND c.ordinal > $3 AND c.ordinal <= $4 ON CONFLICT DO NOTHING
            """, original, source, last, end)
        let tasks = chunks.sorted { $0.key < $1.key }.map { ordinal, chunk in
            (chunk, project.dispatch.position(source: source.value, ordinal: ordinal), items[ordinal, default: nil])
        }
        try insertTasks(tasks, of: source, in: project)
        if items.count < limit {
            try run("DELETE FROM source_copy WHERE source = $1", source)
        } else {
            try run("UPDATE source_copy SET last_ordinal = $2 WHERE source = $1", source, end)
        }
        return items.count
    }
}

extension NewProject {
    fileprivate init(_ project: Project, named name: String, wording: QuestionWording) {
        self.init(
            name: name, kind: project.kind, guidelines: project.guidelines, labels: project.labels,
            scale: project.scale, policy: project.policy, chunking: project.chunking, dispatch: project.dispatch,
            adjudication: project.adjudication, gold: project.gold, wording: wording, form: project.form)
    }
}
