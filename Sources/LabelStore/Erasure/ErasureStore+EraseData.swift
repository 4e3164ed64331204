package import QuorumCore

extension ErasureStore {
    /// Counts what an erasure would delete, without changing anything.
    ///
    /// - Throws: `.notFound` if the project has no data for the subject.
    package func previewErasure(of subject: ErasureSubject, in project: ProjectID) async throws(StoreError)
        -> DataErasure
    {
        try await read { (db) throws(StoreError) in
            _ = try db.project(project)
            let counts = try db.erasureCounts(of: subject, in: project)
            guard !counts.isEmpty else { throw subject.notFoundError }
            return counts
        }
    }

    /// Erases a speaker's or a file's chunks, tasks, answers, predictions, labels and frozen examples in one
    /// transaction.
    ///
    /// A `Tombstone` records the counts and the time, and each version records how many examples it lost. Files are
    /// only scheduled for deletion; see `erasedFiles(limit:)`.
    ///
    /// - Throws: `.notFound` if the project has no data for the subject.
    /// - Complexity: O(*n*) index lookups for *n* deleted rows.
    package func erase(
        _ subject: ErasureSubject, in project: ProjectID, by actor: UserID?, at: Timestamp
    ) async throws(StoreError) -> DataErasure {
        let erasure = try await revoke { (db) throws(StoreError) in
            let (erasure, revocations) = try db.erase(subject, in: project, by: actor, at: at)
            try db.recordRevocations(revocations, at: at)
            return erasure
        }
        // Erased data would otherwise linger in SQLite's write-ahead log.
        await database.engine.truncateLog()
        return erasure
    }

    /// Returns the files of all projects that are still scheduled for deletion.
    package func erasedFiles(limit: Int = 1000) async throws(StoreError) -> [ErasedFile] {
        try await read { (db) throws(StoreError) in
            var files: [ErasedFile] = []
            for row in try db.all("SELECT DISTINCT kind, name FROM erasure_file ORDER BY kind, name LIMIT $1", limit) {
                let (kind, name) = try row.decode(String.self, String.self)
                switch kind {
                case "blob": files.append(.blob(name))
                case "media": files.append(.media(name))
                default: files.append(.result(name))
                }
            }
            return files
        }
    }

    /// Records that a scheduled file has been deleted.
    package func confirmDeletion(_ file: ErasedFile) async throws(StoreError) {
        let (kind, name) = file.storedForm
        try await write { (db) throws(StoreError) in
            try db.run("DELETE FROM erasure_file WHERE kind = $1 AND name = $2", kind, name)
        }
    }
}

extension ErasedFile {
    fileprivate var storedForm: (kind: String, name: String) {
        switch self {
        case .blob(let sha256): ("blob", sha256)
        case .media(let key): ("media", key)
        case .result(let digest): ("result", digest)
        }
    }
}

extension ErasureSubject {
    /// The argument `$2` of the conditions below.
    fileprivate var value: any SQLConvertible {
        switch self {
        case .source(let id): id
        case .speaker(let name): name
        }
    }

    /// SQL condition: `chunk c` of `source s` belongs to the subject.
    fileprivate var chunkCondition: String {
        switch self {
        case .source: "s.id = $2"
        case .speaker: "COALESCE(c.group_name, s.group_name) = $2"
        }
    }

    /// SQL condition: `source s` belongs entirely to the subject.
    fileprivate var sourceCondition: String {
        switch self {
        case .source: "s.id = $2"
        case .speaker:
            """
            s.group_name = $2 AND NOT EXISTS (
                SELECT 1 FROM chunk o WHERE o.source = s.id AND o.group_name IS NOT NULL AND o.group_name <> $2)
            """
        }
    }

    fileprivate var notFoundError: StoreError {
        switch self {
        case .source(let id): StoreError(.notFound, "The project has no source \(id).")
        case .speaker(let name):
            StoreError(.notFound, "The project has no data for a group named \"\(name)\".", field: "speaker")
        }
    }
}

extension ErasureStore.Transaction {
    /// Erases by mark and sweep: sets `chunk.erasure` on the subject's chunks, then deletes them and their dependents.
    ///
    /// - Returns: The counts, and the revocations that repeat this erasure on a restored database.
    func erase(
        _ subject: ErasureSubject, in project: ProjectID, by actor: UserID?, at: Timestamp
    ) throws(StoreError) -> (DataErasure, [Revocation]) {
        _ = try first("SELECT id FROM project WHERE id = $1 \(dialect.forUpdate)", project)
        if let enableSecureDelete = dialect.secureDelete { _ = try all(enableSecureDelete) }
        _ = try self.project(project)
        let counts = try erasureCounts(of: subject, in: project)
        guard !counts.isEmpty else { throw subject.notFoundError }
        let kind = if case .source = subject { "source" } else { "speaker" }
        let id = try one(
            """
            INSERT INTO erasure (project, kind, sources, chunks, answers, predictions, examples, actor, created_at)
            VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9) RETURNING id
            """, project, kind, counts.sources, counts.chunks, counts.answers, counts.predictions, counts.examples,
            actor, at
        ).decode(Int64.self)
        _ = try execute(
            """
            UPDATE chunk SET erasure = $3 WHERE id IN (
                SELECT c.id FROM chunk c JOIN source s ON s.id = c.source
                WHERE s.project = $1 AND \(subject.chunkCondition))
            """, [project, subject.value, id])
        let revocations = try revocations(of: subject, in: project, erasure: id)
        try removeMarkedTasks(of: id, at: at)
        try removeSources(of: subject, in: project, erasure: id, at: at)
        audit(
            "data.erased", "project \(project)",
            detail:
                "erasure \(id) \(kind): \(counts.sources) sources \(counts.chunks) chunks \(counts.answers) answers "
                + "\(counts.predictions) predictions \(counts.examples) examples", by: actor, at: at)
        let erasure = DataErasure(
            id: id, sources: counts.sources, chunks: counts.chunks, answers: counts.answers,
            predictions: counts.predictions, examples: counts.examples)
        return (erasure, revocations)
    }

    /// Deletes the chunks marked by an erasure and all rows that depend on them.
    func removeMarkedTasks(of erasure: Int64, at: Timestamp) throws(StoreError) {
        // Lock the tasks to keep new answers out.
        _ = try all(
            "SELECT t.id FROM task t WHERE t.id IN (\(ErasureStatements.tasks)) \(dialect.forUpdate)", erasure)
        try recordVersionLosses(erasure, at: at)
        try recordExportLosses(where: "c.erasure = $1", erasure)
        try redactExports(where: "version IN (\(ErasureStatements.versions))", erasure)
        try removeTasks(of: erasure)
    }

    /// Returns revocations for the sources that are erased entirely, and for the marked chunks of other sources.
    private func revocations(
        of subject: ErasureSubject, in project: ProjectID, erasure: Int64
    ) throws(StoreError) -> [Revocation] {
        var revocations: [Revocation] = []
        var wholeSources: Set<SourceID> = []
        for row in try query(
            "SELECT s.id, s.created_at FROM source s WHERE s.project = $1 AND \(subject.sourceCondition) ORDER BY s.id",
            [project, subject.value])
        {
            let (source, createdAt) = try row.decode(SourceID.self, Timestamp.self)
            wholeSources.insert(source)
            revocations.append(Revocation(.source, source, createdAt: createdAt))
        }
        guard case .speaker(let name) = subject else { return revocations }
        for row in try all(
            "SELECT id, created_at FROM upload WHERE project = $1 AND group_name = $2 AND source IS NULL", project, name
        ) {
            let (upload, createdAt) = try row.decode(UploadID.self, Timestamp.self)
            revocations.append(Revocation(.upload, upload, createdAt: createdAt))
        }
        var ranges: [SourceID: [ClosedRange<Int64>]] = [:]
        for row in try all("SELECT source, id FROM chunk WHERE erasure = $1 ORDER BY id", erasure) {
            let (source, chunk) = try row.decode(SourceID.self, Int64.self)
            ranges[source, default: []].extend(by: chunk)
        }
        // A source can carry the speaker's name even if none of its chunks are theirs.
        for row in try all(
            """
            SELECT s.id, s.created_at, CASE WHEN s.group_name = $2 THEN 1 ELSE 0 END FROM source s
            WHERE s.project = $1
            AND (s.group_name = $2 OR s.id IN (SELECT c.source FROM chunk c WHERE c.erasure = $3)) ORDER BY s.id
            """, project, name, erasure)
        {
            let (source, createdAt, namesSpeaker) = try row.decode(SourceID.self, Timestamp.self, Bool.self)
            guard !wholeSources.contains(source) else { continue }
            let spans = ranges[source, default: []].map { "\($0.lowerBound)-\($0.upperBound)" }
            revocations.append(
                Revocation(
                    .chunks, source, createdAt: createdAt,
                    details: spans + (namesSpeaker ? [Revocation.clearGroupNameFlag] : [])))
        }
        return revocations
    }

    fileprivate func erasureCounts(of subject: ErasureSubject, in project: ProjectID) throws(StoreError) -> DataErasure
    {
        func count(_ joins: String) throws(StoreError) -> Int {
            try one(
                """
                SELECT COUNT(*) FROM source s JOIN chunk c ON c.source = s.id \(joins)
                WHERE s.project = $1 AND \(subject.chunkCondition)
                """, project, subject.value
            ).decode()
        }
        var files = try one(
            "SELECT COUNT(*) FROM source s WHERE s.project = $1 AND \(subject.sourceCondition)", project, subject.value
        ).decode(Int.self)
        if case .speaker(let name) = subject {
            files += try one(
                "SELECT COUNT(*) FROM upload WHERE project = $1 AND group_name = $2 AND source IS NULL", project, name
            ).decode(Int.self)
        }
        return DataErasure(
            id: nil, sources: files,
            chunks: try count(""),
            answers: try count("JOIN task t ON t.chunk = c.id JOIN annotation a ON a.task = t.id"),
            predictions: try count("JOIN task t ON t.chunk = c.id JOIN prediction p ON p.task = t.id"),
            examples: try count("JOIN task t ON t.chunk = c.id JOIN version_example e ON e.task = t.id"))
    }

    /// Records how many examples each version loses, and schedules its reports and exports for deletion.
    fileprivate func recordVersionLosses(_ erasure: Int64, at: Timestamp) throws(StoreError) {
        try run(
            """
            INSERT INTO version_erasure (version, erasure, examples)
            SELECT e.version, c.erasure, COUNT(*) FROM chunk c JOIN task t ON t.chunk = c.id
            JOIN source s ON s.id = c.source JOIN version_example e ON e.task = t.id
            WHERE c.erasure = $1 AND \(VersionExample.hasContent) GROUP BY e.version, c.erasure
            """, erasure)
        try removeResults(of: erasure, at: at)
    }

    /// Schedules the reports and exports of the affected versions for deletion, and fails the jobs that are producing
    /// them.
    func removeResults(of erasure: Int64, at: Timestamp) throws(StoreError) {
        // Queued jobs with options fail too, because their options are cleared below.
        for row in try all(
            """
            SELECT id FROM job
            WHERE (state = 'running' OR (state = 'queued' AND options IS NOT NULL))
              AND version IN (SELECT o.version FROM version_erasure o WHERE o.erasure = $1)
            """, erasure)
        {
            try endJob(row.decode(), as: .failed, because: nil, at: at)
        }
        // Filters and findings may name the erased data, and the verdicts no longer apply.
        try run(
            """
            UPDATE job SET options = NULL, verdict = NULL, gate = NULL
            WHERE version IN (SELECT o.version FROM version_erasure o WHERE o.erasure = $1)
            """, erasure)
        // Failure messages may quote the erased data.
        try run(
            """
            UPDATE job SET failure = 'Data in this version has been erased; run the job again.'
            WHERE state = 'failed' AND version IN (SELECT o.version FROM version_erasure o WHERE o.erasure = $1)
            """, erasure)
        try run(
            """
            INSERT INTO erasure_file (erasure, kind, name)
            SELECT DISTINCT o.erasure, 'result', v.digest FROM version_erasure o JOIN version v ON v.id = o.version
            WHERE o.erasure = $1
            """, erasure)
    }

    func removeTasks(of erasure: Int64) throws(StoreError) {
        let versionGroups = try all(ErasureStatements.groups, erasure)
        let taskGroups = try all(ErasureStatements.taskGroups, erasure).decodeAll(TaskGroupID.self)
        for statement in ErasureStatements.all { try run(statement, erasure) }
        for row in versionGroups {
            let (version, name) = try row.decode(VersionID.self, String.self)
            try run(ErasureStatements.removeGroup, version, name)
        }
        for group in taskGroups {
            for statement in ErasureStatements.shrinkTaskGroup { try run(statement, group) }
        }
    }

    func removeSources(
        of subject: ErasureSubject, in project: ProjectID, erasure: Int64, at: Timestamp
    ) throws(StoreError) {
        for row in try query(
            "SELECT s.id, s.sha256, s.origin FROM source s WHERE s.project = $1 AND \(subject.sourceCondition)",
            [project, subject.value])
        {
            let (source, sha256, origin) = try row.decode(SourceID.self, String.self, String.self)
            if origin == "upload" { try scheduleDeletion(of: .blob(sha256), erasure: erasure) }
            try scheduleDeletion(of: .media("\(source)"), erasure: erasure)
            try run("DELETE FROM job WHERE source = $1", source)
            try run("DELETE FROM upload WHERE source = $1", source)
            try run("DELETE FROM source WHERE id = $1", source)
            try redactFailures(of: source, at: at)
        }
        if case .speaker(let name) = subject {
            for row in try all(
                """
                SELECT DISTINCT sha256 FROM upload
                WHERE project = $1 AND group_name = $2 AND source IS NULL AND sha256 IS NOT NULL
                """, project, name)
            {
                try scheduleDeletion(of: .blob(row.decode(String.self)), erasure: erasure)
            }
            try run("DELETE FROM upload WHERE project = $1 AND group_name = $2", project, name)
            try run("UPDATE source SET group_name = NULL WHERE project = $1 AND group_name = $2", project, name)
        }
    }

    func scheduleDeletion(of file: ErasedFile, erasure: Int64) throws(StoreError) {
        let (kind, name) = file.storedForm
        try run(
            "INSERT INTO erasure_file (erasure, kind, name) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING", erasure, kind,
            name)
    }
}

extension JobEnding {
    /// Redacts a source's failure messages in the audit log. They contain the file name, which may identify a person.
    func redactFailures(of source: SourceID, at: Timestamp) throws(StoreError) {
        // The action must be a literal for the partial index to apply.
        let events = try auditEvents(
            "action = '\(AuditEvent.sourceFailed)' AND subject = $1 AND detail <> $2 ORDER BY sequence",
            ["source \(source)", AuditEvent.erasedDetail])
        guard !events.isEmpty else { return }
        for event in events {
            try run("UPDATE audit_event SET detail = $2 WHERE sequence = $1", event.sequence, AuditEvent.erasedDetail)
        }
        audit(
            AuditEvent.sourceErasure, "source \(source)", detail: events.map(\.erasureEntry).joined(separator: " "),
            by: nil, at: at)
    }
}

extension [ClosedRange<Int64>] {
    /// Adds a number greater than all existing ones, extending the last range if it is adjacent.
    fileprivate mutating func extend(by number: Int64) {
        if let last, last.upperBound == number - 1 {
            self[count - 1] = last.lowerBound...number
        } else {
            append(number...number)
        }
    }
}
