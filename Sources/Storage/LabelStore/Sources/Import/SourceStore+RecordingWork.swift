package import QuorumCore
package import ServiceRecords

/// What the tasks of a recording have already, so that an import can say what it changes.
package struct RecordingWork: Sendable {
    package let source: Source
    /// The latest of each model.
    package var drafts: [TaskID: [String: String]] = [:]
    /// By the annotator's name in lower case.
    package var answers: [TaskID: [String: String]] = [:]
    package var gold: [TaskID: String] = [:]
}

extension SourceStore {
    package func work(on source: SourceID) async throws(StoreError) -> RecordingWork {
        try await read { (db) throws(StoreError) in
            var work = RecordingWork(source: try db.source(source))
            func rows(_ columns: String, _ tables: String) throws(StoreError) -> [(TaskID, String, String)] {
                try db.all(
                    """
                    SELECT t.id, \(columns) FROM chunk c JOIN task t ON t.chunk = c.id JOIN \(tables)
                    WHERE c.source = $1 ORDER BY w.id
                    """, source
                ).decodeAll { (row) throws(StoreError) in try (row.next(), row.next(), row.next()) }
            }
            for (task, model, label) in try rows("w.model, w.label", "prediction w ON w.task = t.id") {
                work.drafts[task, default: [:]][model] = label
            }
            let answers = "annotation w ON w.task = t.id JOIN account a ON a.id = w.annotator"
            for (task, name, answer) in try rows("a.name_key, w.answer", answers) {
                work.answers[task, default: [:]][name] = answer
            }
            for (task, _, answer) in try rows("w.answer_key, w.answer", "gold w ON w.task = t.id") {
                work.gold[task] = answer
            }
            return work
        }
    }

    /// Records the language of a recording that has none, unless a frozen version would change by that.
    ///
    /// - Returns: Whether it was recorded.
    package func fillIn(language: String, of source: SourceID) async throws(StoreError) -> Bool {
        try await write { (db) throws(StoreError) in
            try db.run(
                """
                UPDATE source SET language = $2 WHERE id = $1 AND language IS NULL AND NOT EXISTS (
                    SELECT 1 FROM chunk c JOIN task t ON t.chunk = c.id JOIN version_example e ON e.task = t.id
                    WHERE c.source = $1)
                """, source, language) == 1
        }
    }

    /// Records everybody who speaks in each task, so that erasing one of them finds it.
    package func record(voices: [TaskID: Set<String>]) async throws(StoreError) {
        guard voices.values.contains(where: { !$0.isEmpty }) else { return }
        try await write { (db) throws(StoreError) in
            for (task, names) in voices.sorted(by: { $0.key < $1.key }) {
                for name in names.sorted() where !name.containsNUL {
                    try db.run(
                        """
                        INSERT INTO chunk_speaker (chunk, name) SELECT chunk, CAST($2 AS TEXT) FROM task WHERE id = $1
                        ON CONFLICT DO NOTHING
                        """, task, name)
                }
            }
        }
    }

    /// Records the speakers of tasks that have none, and are in no frozen version.
    package func fillIn(speakers: [TaskID: String]) async throws(StoreError) {
        guard !speakers.isEmpty else { return }
        try await write { (db) throws(StoreError) in
            for (task, speaker) in speakers.sorted(by: { $0.key < $1.key }) {
                try db.run(
                    """
                    UPDATE chunk SET speaker = $2 WHERE id = (SELECT chunk FROM task WHERE id = $1) AND speaker IS NULL
                    AND NOT EXISTS (SELECT 1 FROM version_example WHERE task = $1)
                    """, task, speaker)
            }
        }
    }
}
