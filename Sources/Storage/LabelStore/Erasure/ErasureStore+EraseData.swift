package import QuorumCore
package import ServiceRecords

/// The number of chunks that are erased per transaction.
private let batchSize = ProjectOperation.batchSize(usually: 40)

extension ErasureStore {
    /// Counts what an erasure would delete, without deleting anything.
    ///
    /// - Throws: `.notFound` if the project has no data for the subject, or `.conflict` for a transcript whose words
    ///   have become answers or labels.
    package func previewErasure(of subject: ErasureSubject, in project: ProjectID, at: Timestamp)
        async throws(StoreError)
        -> DataErasure
    {
        try await OperationStore(database: database).finish(in: project, through: .copy, at: at)
        return try await read { (db) throws(StoreError) in
            _ = try db.project(project)
            let counts = try db.erasureCounts(of: subject, in: project)
            guard !counts.isEmpty else {
                if case .speaker(let label) = subject { try db.refuseLocalLabel(label, in: project) }
                throw subject.notFoundError
            }
            if case .source(let id) = subject { try db.requireOnlySuggestions(from: id) }
            return counts
        }
    }

    /// Erases a speaker's or a file's chunks, tasks, answers, predictions, labels and frozen examples.
    ///
    /// It is an operation, so it waits for earlier ones and finishes even if this call does not. Until then its tasks
    /// are withheld.
    ///
    /// A `Tombstone` records the counts and the time, and each version records how many examples it lost. Files are
    /// only scheduled for deletion; see `erasedFiles(limit:)` and `scrub(maxSteps:)`.
    ///
    /// - Throws: `.notFound` if the project has no data for the subject.
    /// - Complexity: O(*n*) index lookups for *n* deleted rows.
    package func erase(
        _ subject: ErasureSubject, in project: ProjectID, by actor: UserID?, at: Timestamp
    ) async throws(StoreError) -> DataErasure {
        let id = try await begin(erasing: subject, in: project, by: actor, at: at)
        try await OperationStore(database: database).finish(in: project, through: .erasure, at: at)
        // Only this transaction applies the request, so that a retry with its key joins the unfinished erasure.
        return try await revoke { [request = IdempotentRequest.current] (db) throws(StoreError) in
            guard let erased = try db.tombstone(id)?.erased else { throw subject.notFoundError }
            if let request { try db.keepResponse(to: request) }
            return erased
        }
    }

    /// Adds an erasure to the project's operations unless they have it, and returns the ID of its tombstone.
    func begin(erasing subject: ErasureSubject, in project: ProjectID, by actor: UserID?, at: Timestamp)
        async throws(StoreError) -> Int64
    {
        let column = subject.kind.rawValue
        let unfinished = "SELECT subject FROM operation WHERE project = $1 AND \(column) = $2"
        let joined: [Int64] = try await read { (db) throws(StoreError) in
            try db.fetchAll(unfinished, project, subject.value)
        }
        if let id = joined.first { return id }
        _ = try await previewErasure(of: subject, in: project, at: at)
        let captions = try await read { (db) throws(StoreError) in try db.captions(erasedWith: subject, in: project) }
        return try await writeUnmarked { (db) throws(StoreError) in
            try db.lockProject(project)
            if let id: Int64 = try db.fetchFirst(unfinished, project, subject.value) { return id }
            let id = try db.insertTombstone(subject.kind, in: project, by: actor, at: at)
            try db.run(
                "UPDATE operation SET \(column) = $2 WHERE id = $1", db.enqueue(.erasure, id, in: project),
                subject.value)
            // They go first, because the sources by which they are recognised do not outlast the batches.
            let revocations = try db.removeCaptions(captions, as: .erased, by: actor, at: at)
            try db.recordRevocations(revocations, at: at)
            try db.run("UPDATE erasure SET captions = $2 WHERE id = $1", id, revocations.count)
            return id
        }
    }

    /// Erases the next batch. It is looked for in a read, because the subject may have few of the project's tasks.
    func eraseNextTasks(of operation: ProjectOperation, at: Timestamp) async throws(StoreError) {
        let id = operation.subject
        let project = operation.project
        let next = try await read { (db) throws(StoreError) -> (ErasureSubject, ErasureBatch, TaskID?)? in
            guard
                let row = try db.first(
                    "SELECT speaker, COALESCE(source, 0), last_task FROM operation WHERE id = $1", operation.id)
            else { return nil }
            let (speaker, source, last) = try row.decode(String?.self, Int64.self, Int64.self)
            let subject = speaker.map(ErasureSubject.speaker) ?? .source(SourceID(source))
            // The chunks of moved cuts go last, because they tell which replaced chunks have the speaker's audio.
            let rows = try db.all(
                """
                SELECT t.id, c.id FROM task t CROSS JOIN chunk c CROSS JOIN source s
                WHERE t.project = $1 AND t.chunk <> 0 AND t.id > $3 AND c.id = t.chunk AND s.id = c.source
                    AND c.original_ordinal IS NULL AND \(subject.chunkCondition)
                ORDER BY t.id LIMIT \(batchSize + 1)
                """, project, subject.value, last)
            let found = try rows.decodeAll(TaskID.self, ChunkID.self).prefix(batchSize)
            var batch = ErasureBatch(chunks: found.map(\.1), isLast: rows.count <= batchSize)
            // With several writers, a lower ID can still be committed later.
            if db.dialect.hasSingleWriter {
                batch.searchedThrough = try db.fetchOne("SELECT COALESCE(MAX(id), 0) FROM chunk")
            }
            return (subject, batch, found.last?.0)
        }
        guard let (subject, batch, lastTask) = next else { return }
        try await writeUnmarked { (db) throws(StoreError) in
            try db.lockProject(project)
            try db.step(operation) { () throws(StoreError) in
                var revocations: [Revocation] = []
                if batch.isLast, case .source(let source) = subject {
                    revocations += try db.eraseSuggestions(from: source, under: id, at: at)
                }
                revocations += try db.erase(batch, of: subject, under: id, in: project, at: at)
                try db.recordRevocations(revocations, at: at)
                guard !batch.isLast else {
                    try db.completeErasure(id, in: project, at: at)
                    return false
                }
                try db.run("UPDATE operation SET last_task = $2 WHERE id = $1", operation.id, lastTask)
                return true
            }
        }
        // A restore must not bring this batch back. A failure is retried later, and `erase` reports it.
        if let log = database.revocationLog { try? await publishRevocations(to: log) }
    }

    /// The number of uploads whose speakers are not known yet, because no worker has read them.
    package func unreadUploads(in project: ProjectID) async throws(StoreError) -> Int {
        let captions = FileExtensions.captions.map { "LOWER(filename) LIKE '%.\($0)'" }.joined(separator: " OR ")
        return try await read { (db) throws(StoreError) in
            try db.fetchOne(
                """
                SELECT COUNT(*) FROM source WHERE project = $1 AND state NOT IN ('ready', 'failed')
                AND (import_as IS NOT NULL OR \(captions))
                """, project)
        }
    }

    /// Returns the files of all projects that are still scheduled for deletion.
    package func erasedFiles(limit: Int = 1000) async throws(StoreError) -> [ErasedFile] {
        try await read { (db) throws(StoreError) in
            try db.all("SELECT kind, name FROM erasure_file ORDER BY kind, name LIMIT $1", limit)
                .decodeAll(String.self, String.self).map(ErasedFile.init)
        }
    }

    package func isScheduled(_ file: ErasedFile) async throws(StoreError) -> Bool {
        let (kind, name) = file.storedForm
        return try await readExists("SELECT 1 FROM erasure_file WHERE kind = $1 AND name = $2", kind, name)
    }

    /// Records that a scheduled file has been deleted.
    package func confirmDeletion(_ file: ErasedFile) async throws(StoreError) {
        let (kind, name) = file.storedForm
        try await write { (db) throws(StoreError) in
            try db.run("DELETE FROM erasure_file WHERE kind = $1 AND name = $2", kind, name)
            try db.forgetSizes(around: file)
        }
    }
}

extension ErasedFile {
    fileprivate init(kind: String, name: String) {
        switch kind {
        case "blob": self = .blob(name)
        case "media": self = name.hasSuffix(".flac") ? .chunk(name) : .media(name)
        case "manifests": self = .manifests(name)
        case "model": self = .model(name)
        case "export": self = .export(name)
        default: self = .result(name)
        }
    }

    fileprivate var storedForm: (kind: String, name: String) {
        switch self {
        case .blob(let sha256): ("blob", sha256)
        case .media(let key), .chunk(let key): ("media", key)
        case .manifests(let key): ("manifests", key)
        case .result(let digest): ("result", digest)
        case .export(let path): ("export", path)
        case .model(let job): ("model", job)
        }
    }
}

extension RuleApplying {
    func scheduleDeletion(of file: ErasedFile) throws(StoreError) {
        let (kind, name) = file.storedForm
        try run("INSERT INTO erasure_file (kind, name) VALUES ($1, $2) ON CONFLICT DO NOTHING", kind, name)
    }
}
