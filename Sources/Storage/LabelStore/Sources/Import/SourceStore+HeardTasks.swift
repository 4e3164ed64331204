package import QuorumCore
package import ServiceRecords

/// An audio task, and what a recogniser or a transcript file says is spoken in it.
package struct HeardTask: Sendable {
    package let task: TaskID
    /// Seconds from the start of the recording.
    package let start: Double
    package let end: Double
    /// The latest draft that is not itself part of an aligned text.
    package let heard: String?

    /// A condition on `chunk c`.
    static let isCurrent = "c.start_time IS NOT NULL AND c.replaced_at IS NULL AND c.erasure IS NULL"
}

extension SourceStore {
    /// Returns a recording's tasks in order, without those that were replaced or erased.
    package func heardTasks(of recording: SourceID) async throws(StoreError) -> [HeardTask] {
        try await read { (db) throws(StoreError) in
            try db.all(
                """
                SELECT t.id, c.start_time, c.end_time, (
                    SELECT p.label FROM prediction p WHERE p.task = t.id AND p.model <> $2 ORDER BY p.id DESC LIMIT 1)
                FROM chunk c JOIN task t ON t.chunk = c.id
                WHERE c.source = $1 AND \(HeardTask.isCurrent)
                ORDER BY c.start_time, c.id
                """, recording, Prediction.alignedText
            ).decodeAll { (row) throws(StoreError) in
                try HeardTask(task: row.next(), start: row.next(), end: row.next(), heard: row.next())
            }
        }
    }
}
