package import QuorumCore

/// An audio task and the time range that it covers.
package struct RecordingTask: Sendable, Equatable {
    package let task: TaskID
    /// Seconds from the start of the recording.
    package let start: Double
    package let end: Double
}

extension RecordingTask: RowRecord {
    /// Columns of `task t` and `chunk c`.
    static let columns: ColumnList = "t.id, c.start_time, c.end_time"

    init(row: inout Row) throws(StoreError) {
        try self.init(task: row.next(), start: row.next(), end: row.next())
    }
}

extension SourceStore {
    /// Returns a project's audio tasks by file name. Names need not be unique, so each maps to one array per recording.
    package func recordingTasks(in project: ProjectID) async throws(StoreError) -> [String: [[RecordingTask]]] {
        try await read { (db) throws(StoreError) in
            var recordings: [String: [[RecordingTask]]] = [:]
            var last: SourceID?
            for row in try db.all(
                """
                SELECT s.id, s.filename, \(RecordingTask.columns)
                FROM task t JOIN chunk c ON c.id = t.chunk JOIN source s ON s.id = c.source
                WHERE t.project = $1 AND c.media_key IS NOT NULL AND c.replaced_at IS NULL
                ORDER BY s.id, \(Chunk.position)
                """, project)
            {
                let (source, name, task) = try row.decode(SourceID.self, String.self, RecordingTask.self)
                if source == last {
                    let index = recordings[name]!.count - 1
                    recordings[name]![index].append(task)
                } else {
                    recordings[name, default: []].append([task])
                }
                last = source
            }
            return recordings
        }
    }
}
