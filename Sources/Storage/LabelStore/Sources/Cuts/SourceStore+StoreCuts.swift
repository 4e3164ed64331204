package import QuorumCore
package import ServiceRecords

/// What an import has made of one file: a new source, or other chunks for an existing one.
package struct SourceChange: Sendable {
    /// The existing source's ID, or one from `reserveIDs`.
    package let id: SourceID
    package let file: NewSource
    /// The source as it was when the change was planned.
    package let before: CutSource?
    package var kind = MediaKind.audio
    package var duration: Double?
    /// Whether the existing tasks go.
    package var replacesTasks = false
    package var chunks: [NewChunk] = []
    /// Existing tasks, and details to fill in where they have none.
    package var describedTasks: [(task: TaskID, details: ClipDetails)] = []

    package init(id: SourceID, file: NewSource, before: CutSource?) {
        self.id = id
        self.file = file
        self.before = before
    }

    fileprivate func without(items: Set<String?>) -> SourceChange {
        var change = self
        for index in chunks.indices where items.contains(chunks[index].details.item) {
            change.chunks[index].details.item = nil
        }
        for index in describedTasks.indices where items.contains(describedTasks[index].details.item) {
            change.describedTasks[index].details.item = nil
        }
        return change
    }

    package enum Outcome: Sendable {
        /// With the task of each new chunk, and the items' IDs that were not stored because other tasks have them.
        case stored([TaskID], takenItems: [String])
        /// The source has changed in the meantime.
        case stale
        case refused(StoreError)
    }
}

/// The tables with people's work on a task. It would be lost, or be about other audio, if the task were cut anew.
private let workTables = [
    "annotation", "uncounted_answer", "answer_return", "adjudication", "consensus", "settled_part", "replaced_label",
    "gold", "flag",
    "version_example", "version_judge_sample", "task_group_member", "group_act_move",
]

/// The tables whose rows go with a task that nobody has worked on, besides those that cascade.
private let dependentTables = [
    "assignment", "answer_reader", "acceptance_task", "task_action_item", "task_action_skip", "prediction",
]

extension SourceStore {
    /// Returns IDs that no source has or will be given, so that files can be stored before their sources are recorded.
    package func reserveIDs(_ count: Int, in project: ProjectID) async throws(StoreError) -> [SourceID] {
        guard count > 0 else { return [] }
        return try await write { (db) throws(StoreError) in
            // Neither database hands out the ID of a deleted row again.
            try (0..<count).map { (_) throws(StoreError) in
                let id: SourceID = try db.fetchOne(
                    """
                    INSERT INTO source (project, filename, sha256, bytes, state, created_at)
                    VALUES ($1, '', '', 1, 'failed', 0) RETURNING id
                    """, project)
                try db.run("DELETE FROM source WHERE id = $1", id)
                return id
            }
        }
    }

    /// Whether a source's tasks may be replaced, because nobody has worked on them and its file still exists.
    package func mayRecut(_ source: SourceID) async throws(StoreError) -> Bool {
        try await read { (db) throws(StoreError) in
            guard try !db.hasWork(on: source), try !db.omitsPrivateParts(source) else { return false }
            return try db.exists(
                "SELECT 1 FROM source WHERE id = $1 AND media_erased_at IS NULL AND blob_erased_at IS NULL", source)
        }
    }

    /// Records files that were cut by an import, in one transaction. A queued job for one of them is not needed then.
    ///
    /// - Throws: `.quotaFull`, or `.conflict` if the project is archived.
    package func store(
        _ changes: [SourceChange], in project: ProjectID, by actor: UserID?, dividing divide: CaptionDivision? = nil,
        at: Timestamp
    ) async throws(StoreError) -> [SourceChange.Outcome] {
        try await write { (db) throws(StoreError) in
            // Lock order: jobs, project, sources, tasks.
            let jobs: [SourceID: JobID] = try Dictionary(
                db.query(changes.filter { $0.before != nil }.map(\.id)) {
                    """
                    SELECT source, id FROM job WHERE source IN \($0) AND state IN ('queued', 'running')
                    \(db.dialect.forUpdate)
                    """
                }.decodeAll(SourceID.self, JobID.self)
            ) { $1 }
            if let lock = db.dialect.lockImports { _ = try db.all(lock, project) }
            let project = try db.lockProjectSettings(project)
            try db.requireActive(project.id)
            let rules = try db.storageRules(of: project.id, locking: true)
            let added = changes.filter { ($0.before?.source.state ?? .failed) == .failed }
            if !added.isEmpty {
                try db.checkQuota(for: added.reduce(0) { $0 + $1.file.bytes }, in: project.id, rules)
            }
            _ = try db.query(changes.filter { $0.before != nil }.map(\.id)) {
                "SELECT 1 FROM source WHERE id IN \($0) \(db.dialect.forUpdate)"
            }
            let current = try db.cutSources(changes.map(\.file.sha256), in: project.id)
            return try changes.map { (change) throws(StoreError) in
                let source = current[change.file.sha256]
                guard source?.revision == change.before?.revision else { return .stale }
                if let refusal = try db.refusal(of: change, rules) { return .refused(refusal) }
                if let job = jobs[change.id] { try db.endJob(job, as: .done, because: nil, at: at) }
                let taken = try db.takenItems(of: change)
                let tasks = try db.apply(
                    change.without(items: Set(taken)), to: source?.source, in: project, by: actor, at: at)
                if source != nil, !tasks.isEmpty {
                    try db.addCaptionDrafts(to: tasks, of: change.id, in: project, dividing: divide, at: at)
                }
                return .stored(tasks, takenItems: taken)
            }
        }
    }
}

extension StoreError {
    package static func hasWork(_ filename: String) -> StoreError {
        StoreError(
            .conflict,
            "\"\(filename)\" cannot be cut again, because its tasks have answers, labels, flags or moved cuts; keep "
                + "its cuts, or copy the project with its data and cut it there.")
    }
}

extension SourceStore.Transaction {
    private static let tasksOfSource = "SELECT t.id FROM chunk c JOIN task t ON t.chunk = c.id WHERE c.source = $1"

    fileprivate func hasWork(on source: SourceID) throws(StoreError) -> Bool {
        let conditions = workTables.map { "EXISTS (SELECT 1 FROM \($0) w WHERE w.task = t.id)" }
        return try exists(
            "\(Self.tasksOfSource) AND (c.replaced_at IS NOT NULL OR \(conditions.joined(separator: " OR "))) LIMIT 1",
            source)
    }

    fileprivate func omitsPrivateParts(_ source: SourceID) throws(StoreError) -> Bool {
        try exists("SELECT 1 FROM source WHERE id = $1 AND omits_private = 1", source)
    }

    fileprivate func refusal(of change: SourceChange, _ rules: StorageRules) throws(StoreError) -> StoreError? {
        if (change.before?.source.state ?? .failed) == .failed {
            do throws(StoreError) {
                try rules.check(filename: change.file.filename, details: change.file.details)
            } catch {
                return error
            }
        }
        if change.before != nil, !change.chunks.isEmpty, try omitsPrivateParts(change.id) {
            return StoreError(
                .conflict,
                "\"\(change.file.filename)\" was copied without its private parts, which cutting it again would "
                    + "bring back; keep its cuts.")
        }
        if change.replacesTasks {
            // Lock the tasks to keep new answers out.
            _ = try all("SELECT 1 FROM task WHERE id IN (\(Self.tasksOfSource)) \(dialect.forUpdate)", change.id)
            if try hasWork(on: change.id) { return .hasWork(change.file.filename) }
        }
        return nil
    }

    /// The items' IDs that tasks of other sources have.
    fileprivate func takenItems(of change: SourceChange) throws(StoreError) -> [String] {
        let items = (change.chunks.map(\.details) + change.describedTasks.map(\.details)).compactMap(\.item)
        return try query(items, after: [change.file.project, change.id]) {
            """
            SELECT t.item FROM task t JOIN chunk c ON c.id = t.chunk
            WHERE t.project = $1 AND c.source <> $2 AND t.item IN \($0) AND t.item IS NOT NULL
            """
        }.decodeAll()
    }

    fileprivate func apply(
        _ change: SourceChange, to existing: Source?, in project: Project, by actor: UserID?, at: Timestamp
    ) throws(StoreError) -> [TaskID] {
        let id = change.id
        let file = change.file
        switch existing?.state {
        case nil: try insert(change, by: actor, at: at)
        case .failed: try retry(id, with: file, by: actor)
        case .queued, .chunking, .ready: break
        }
        if existing != nil {
            try markReady(id, kind: change.kind, duration: change.duration)
            try run(
                "UPDATE source SET cutting = $2, splits_channels = $3 WHERE id = $1", id, file.cutting.kind.rawValue,
                file.cutting.splitsChannels)
        }
        if change.replacesTasks { try removeTasks(of: id) }
        for (task, details) in change.describedTasks { try describe(task, of: id, details) }
        if existing?.state == .ready {
            let verb = change.replacesTasks ? "cut again into" : "extended by"
            audit("source.chunked", "source \(id)", detail: "\(verb) \(change.chunks.count) chunks", by: actor, at: at)
        } else {
            audit("source.added", "source \(id)", detail: file.sha256, by: actor, at: at)
        }
        return try addTasks(change.chunks, to: id, in: project, at: at).map(\.id)
    }

    private func insert(_ change: SourceChange, by actor: UserID?, at: Timestamp) throws(StoreError) {
        let file = change.file
        let details = change.file.details
        let values: KeyValuePairs<String, any SQLConvertible> = [
            "id": change.id, "project": file.project, "filename": file.filename, "sha256": file.sha256,
            "bytes": file.bytes, "kind": change.kind.rawValue, "state": SourceState.ready.rawValue,
            "group_name": details.group, "language": details.language, "licence": details.licence,
            "consent": details.consent, "duration": change.duration, "created_at": at, "uploader": actor,
            "cutting": file.cutting.kind.rawValue, "splits_channels": file.cutting.splitsChannels,
            "audio_stream": file.cutting.stream,
        ]
        // Unlike INSERT, PostgreSQL's COPY takes a value for an identity column.
        try insert([values.map(\.value.sql)], into: "source", values.map(\.key))
    }

    /// A frozen version must not change, so its tasks keep what they have.
    private func describe(_ task: TaskID, of source: SourceID, _ details: ClipDetails) throws(StoreError) {
        guard try !exists("SELECT 1 FROM version_example WHERE task = $1", task) else { return }
        try run("UPDATE task SET item = COALESCE(item, $2) WHERE id = $1", task, details.item)
        let ordinal: Int = try fetchOne(
            """
            UPDATE chunk SET speaker = COALESCE(speaker, $2), group_name = COALESCE(group_name, $3),
                             metadata = COALESCE(metadata, $4)
            WHERE id = (SELECT chunk FROM task WHERE id = $1) RETURNING ordinal
            """, task, details.speaker, details.group, details.metadata)
        try recordColumns(of: source, rows: ordinal...ordinal)
        guard details.metadata != nil else { return }
        try recordFiles(of: source, rows: ordinal...ordinal, in: project(self.source(source).project))
    }

    /// Deletes tasks without work, with their leases, predictions, chunks and files.
    private func removeTasks(of source: SourceID) throws(StoreError) {
        let keys: [String] = try fetchAll(
            "SELECT media_key FROM chunk WHERE source = $1 AND media_key IS NOT NULL", source)
        for folder in Set(keys.map { $0.split(separator: "/").dropLast().joined(separator: "/") }) {
            try scheduleDeletion(of: .media(folder))
        }
        try run(
            """
            DELETE FROM relabeled_prediction
            WHERE prediction IN (SELECT id FROM prediction WHERE task IN (\(Self.tasksOfSource)))
            """, source)
        for table in dependentTables { try run("DELETE FROM \(table) WHERE task IN (\(Self.tasksOfSource))", source) }
        // A later erasure of the source would no longer find their words in the text index.
        let segments = TextSegment.covering(Self.tasksOfSource)
        try run("UPDATE text_segment SET \(TextSegment.reset) WHERE id IN (\(segments))", source)
        try run("DELETE FROM text_filter WHERE segment IN (\(segments))", source)
        try countDeletedTasks(where: "c.source = $1", source, in: self.source(source).project)
        try run("DELETE FROM task WHERE id IN (\(Self.tasksOfSource))", source)
        try run("DELETE FROM chunk WHERE source = $1", source)
    }
}
