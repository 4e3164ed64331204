internal import QuorumCore
internal import ServiceRecords

/// An uploaded transcript has no tasks of its own. Its words are in the suggestions and word times of its recordings.
///
/// Those rows do not name their file. But every release has recorded each transaction of an import in the audit log,
/// with the file's digest and at the time that its rows have.
extension ErasureStore.Transaction {
    /// The suggestions that a companion has given, with their tasks. There are none for any other source.
    func suggestions(from source: SourceID) throws(StoreError) -> [(id: PredictionID, task: TaskID)] {
        guard let imports = try imports(of: source) else { return [] }
        return try suggestions(from: imports)
    }

    /// Answers and labels cannot go without their tasks, and whoever erases a transcript may not mean its audio.
    ///
    /// - Throws: `.conflict` if a companion has given answers or gold, or if its suggestions have become labels.
    func requireOnlySuggestions(from source: SourceID) throws(StoreError) {
        guard let imports = try imports(of: source) else { return }
        let times = "(\(imports.times))"
        let names = try query(
            """
            SELECT DISTINCT r.filename FROM task t JOIN chunk c ON c.id = t.chunk JOIN source r ON r.id = c.source
            WHERE t.project = $1 AND (
                EXISTS (SELECT 1 FROM annotation a WHERE a.task = t.id AND a.knew_others = 1
                        AND a.submitted_at IN \(times))
                OR EXISTS (SELECT 1 FROM gold g WHERE g.task = t.id AND g.created_at IN \(times))
                OR EXISTS (SELECT 1 FROM prediction p WHERE p.task = t.id AND p.created_at IN \(times) AND (
                    EXISTS (SELECT 1 FROM acceptance_task x WHERE x.prediction = p.id AND x.outcome = 'accepted')
                    OR EXISTS (SELECT 1 FROM version_prediction v WHERE v.prediction = p.id))))
            ORDER BY r.filename
            """, imports.arguments
        ).decodeAll(String.self)
        guard !names.isEmpty else { return }
        let listed = Self.listing(names, max: 10)
        throw StoreError(
            .conflict,
            "Nothing was erased, because the words of this file have become answers or labels; to erase them, erase "
                + "the recordings that they belong to: \(listed).", field: "source")
    }

    /// Deletes a companion's suggestions and word times. The answers that people gave with their help stay.
    ///
    /// - Parameter erasure: The tombstone that counts them.
    /// - Returns: The revocation that repeats this on a restored database, if there was anything to delete.
    func eraseSuggestions(from source: SourceID, under erasure: Int64, at: Timestamp) throws(StoreError) -> [Revocation]
    {
        guard let imports = try imports(of: source), case let count = try eraseSuggestions(from: imports, at: at),
            count > 0
        else { return [] }
        try run("UPDATE erasure SET predictions = predictions + $2 WHERE id = $1", erasure, count)
        // It names no source, because a backup may have the suggestions from before the file was uploaded.
        let createdAt: Timestamp = try fetchOne("SELECT created_at FROM project WHERE id = $1", imports.project)
        return [Revocation(.suggestions, imports.project, createdAt: createdAt, details: imports.digests)]
    }

    /// - Returns: Whether the database had any of the suggestions.
    func replaySuggestions(_ revocation: Revocation, at: Timestamp) throws(StoreError) -> Bool {
        guard try exists("SELECT 1 FROM project WHERE id = $1 AND created_at = $2", revocation.id, revocation.createdAt)
        else { return false }
        let imports = CompanionImports(project: ProjectID(revocation.id), digests: revocation.details)
        return try eraseSuggestions(from: imports, at: at) > 0
    }

    private func suggestions(from imports: CompanionImports) throws(StoreError) -> [(id: PredictionID, task: TaskID)] {
        try query(
            """
            SELECT p.id, t.id FROM task t JOIN prediction p ON p.task = t.id
            WHERE t.project = $1 AND p.created_at IN (\(imports.times))
            """, imports.arguments
        ).decodeAll(PredictionID.self, TaskID.self).map { (id: $0, task: $1) }
    }

    /// - Returns: The number of deleted suggestions.
    private func eraseSuggestions(from imports: CompanionImports, at: Timestamp) throws(StoreError) -> Int {
        let found = try suggestions(from: imports)
        guard !found.isEmpty else { return 0 }
        _ = try lockTasks(found.map(\.task))
        let ids = found.map(\.id)
        for (table, column) in [("annotation", "prediction"), ("assignment", "prediction"), ("assignment", "withheld")]
        {
            _ = try query(ids) { "UPDATE \(table) SET \(column) = NULL WHERE \(column) IN \($0)" }
        }
        for table in ["acceptance_task", "version_prediction", "relabeled_prediction"] {
            _ = try query(ids) { "DELETE FROM \(table) WHERE prediction IN \($0)" }
        }
        _ = try query(ids) { "DELETE FROM prediction WHERE id IN \($0)" }
        let recordings = try query(found.map(\.task)) {
            "SELECT DISTINCT c.source FROM task t JOIN chunk c ON c.id = t.chunk WHERE t.id IN \($0)"
        }
        for recording in try Set(recordings.decodeAll(SourceID.self)).sorted() {
            try removeOrphanedTimings(of: recording)
            // Exports can have suggestions and word times.
            try removeResults(withExamplesOf: recording, at: at)
        }
        try scheduleScrub()
        return ids.count
    }

    /// Deletes the imported word times whose words are in no remaining suggestion, answer or label of their task. That
    /// includes the copies which tasks inherit when a cut is moved.
    private func removeOrphanedTimings(of recording: SourceID) throws(StoreError) {
        func letters(_ text: String) -> String { text.lowercased().filter { $0.isLetter || $0.isNumber } }
        for row in try all(
            """
            SELECT m.id, t.id, m.parts FROM chunk c JOIN chunk_timing m ON m.chunk = c.id JOIN task t ON t.chunk = c.id
            WHERE c.source = $1 AND m.origin = 'file'
            """, recording)
        {
            let (timing, task, parts) = try row.decode(Int64.self, TaskID.self, String.self)
            let remaining: [String] = try fetchAll(
                """
                SELECT label FROM prediction WHERE task = $1 UNION SELECT answer FROM annotation WHERE task = $1
                UNION SELECT answer FROM gold WHERE task = $1 UNION SELECT label FROM consensus WHERE task = $1
                """, task)
            let words = (JSONTree(parts)?.elements ?? []).compactMap(TimedText.init(stored:)).map { letters($0.text) }
            let isStillSaid = remaining.map(letters).contains { text in
                words.allSatisfy { $0.isEmpty || text.contains($0) }
            }
            if !isStillSaid { try run("DELETE FROM chunk_timing WHERE id = $1", timing) }
        }
    }

    private func imports(of source: SourceID) throws(StoreError) -> CompanionImports? {
        let row = try first(
            "SELECT project, sha256, filename, bytes FROM source WHERE id = $1 AND import_as IS NOT NULL", source)
        guard let (project, sha256, name, bytes) = try row?.decode(ProjectID.self, String.self, String.self, Int64.self)
        else { return nil }
        // A list of clips is imported as a set of one file.
        let listing = ImportFile.digest(ofMembers: [(String(name.split(separator: "/").last ?? ""), bytes)])
        return CompanionImports(project: project, digests: [sha256, listing])
    }
}

/// The transactions in which a file was imported into a project, also before it was uploaded the last time.
private struct CompanionImports {
    let project: ProjectID
    /// Those under which the audit log may know the file.
    let digests: [String]

    /// SQL for the times of the transactions. Like the query around it, it gets `arguments`.
    var times: String {
        let matches = digests.indices.map { "e.detail LIKE $\($0 + 3)" }.joined(separator: " OR ")
        return "SELECT e.at FROM audit_event e WHERE e.action = 'rows.imported' AND e.subject = $2 AND (\(matches))"
    }

    /// The project is `$1`.
    var arguments: [any SQLConvertible] { [project, "project \(project)"] + digests.map { "% of \($0):%" } }
}
