package import QuorumCore
package import ServiceRecords

/// A version that contains a task, and the split that it is in.
package struct VersionPlacement: Sendable, Hashable {
    package let version: String
    package let split: Split
}

/// What is needed to look for copies of a text or a recording among a project's tasks.
extension ReviewStore {
    /// The texts, options and transcripts of the next matching tasks in ID order. A task can have several, or none.
    ///
    /// - Returns: nil if there are no more tasks. Otherwise also the last task that was read.
    package func texts(
        in project: Project, matching filter: TaskFilter, after: TaskID?, limit: Int
    ) async throws(StoreError) -> (texts: [(task: TaskID, text: String)], last: TaskID)? {
        try await read { (db) throws(StoreError) in
            var query = try TaskQuery(filter, in: project, window: TaskQuery.Window(after: after, limit: limit), db: db)
            query.require("t.id > \(query.bind(after?.value ?? 0))", joining: .chunk)
            query.join(.consensus)
            var texts: [(task: TaskID, text: String)] = []
            var last: TaskID?
            for var row in try db.queryOnce(
                "SELECT t.id, d.label, c.text, c.metadata, \(TextPair.columns) \(query.clauses) ORDER BY t.id LIMIT \(limit)",
                query.arguments)
            {
                let (task, label): (TaskID, String?) = try (row.next(), row.next())
                last = task
                let shown = try project.form.texts(of: row.next(), metadata: row.next(), pair: row.next()).joined()
                for part in shown + (label.map(project.form.writtenTexts) ?? []) { texts.append((task, part)) }
            }

            return last.map { (texts, $0) }
        }
    }

    /// The total duration in seconds of the matching tasks' recordings.
    package func duration(in project: Project, matching filter: TaskFilter) async throws(StoreError) -> Double {
        try await read { (db) throws(StoreError) in
            let query = try db.recordings(in: project, matching: filter)
            return try db.queryOnce(
                "SELECT COALESCE(SUM(c.end_time - c.start_time), 0) \(query.clauses)", query.arguments
            ).first?.decode(Double.self) ?? 0
        }
    }

    /// The media keys of the matching tasks' recordings, in ID order.
    package func recordings(
        in project: Project, matching filter: TaskFilter
    ) async throws(StoreError) -> [(task: TaskID, key: String)] {
        try await read { (db) throws(StoreError) in
            let query = try db.recordings(in: project, matching: filter)
            return try db.queryOnce("SELECT t.id, c.media_key \(query.clauses) ORDER BY t.id", query.arguments)
                .decodeAll(TaskID.self, String.self)
        }
    }

    /// The listed versions that contain each task, oldest first.
    package func placements(of tasks: [TaskID]) async throws(StoreError) -> [TaskID: [VersionPlacement]] {
        try await read { (db) throws(StoreError) in
            var placements: [TaskID: [VersionPlacement]] = [:]
            let rows = try db.query(tasks) {
                """
                SELECT e.task, v.name, \(VersionExample.splitLookup)
                FROM version_example e JOIN version v ON v.id = e.version
                WHERE e.task IN \($0) AND \(ListedVersions.condition) ORDER BY v.id
                """
            }
            for row in rows {
                let (task, version, split) = try row.decode(TaskID.self, String.self, Split.self)
                placements[task, default: []].append(VersionPlacement(version: version, split: split))
            }
            return placements
        }
    }
}

extension ReviewStore.Transaction {
    fileprivate func recordings(in project: Project, matching filter: TaskFilter) throws(StoreError) -> TaskQuery {
        var query = try TaskQuery(filter, in: project, db: self)
        query.require("c.media_key IS NOT NULL AND s.media_erased_at IS NULL", joining: .chunk, .source)
        return query
    }
}
