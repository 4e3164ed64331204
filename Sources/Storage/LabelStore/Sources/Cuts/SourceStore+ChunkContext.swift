package import QuorumCore
package import ServiceRecords

/// A task's chunk and the chunks next to it in its source.
package struct ChunkContext: Sendable {
    package let current: ChunkTask
    package let source: Source
    /// False for the items of an imported table.
    package let isUpload: Bool
    /// Whether retention has deleted the source's recordings.
    package let isMediaErased: Bool
    package let before: ChunkTask?
    package let after: ChunkTask?
}

/// A chunk and its task.
package struct ChunkTask: Sendable {
    package let chunk: Chunk
    package let task: TaskID
    /// The chunk's index in time order, which a chunk that replaces it keeps.
    let position: Int
    /// Whether one of its cuts has been moved, so that another chunk has taken over.
    package let isReplaced: Bool
    /// Whether the task was discarded for another reason than that.
    package let isDiscarded: Bool
    /// Whether the task is flagged as private and waits for an expert.
    package let isWithheld: Bool

    package var audio: AudioSpan? {
        if case .audio(let span) = chunk.content { span } else { nil }
    }
}

extension ChunkTask: RowRecord {
    /// Columns of `chunk c` and `task t`.
    static let columns: ColumnList = """
        \(Chunk.columns), t.id, \(Chunk.position), \(Chunk.isReplaced),
        CASE WHEN c.replaced_at IS NULL THEN t.discarded ELSE 0 END,
        CASE WHEN \(Privacy.isWithheld) THEN 1 ELSE 0 END
        """

    init(row: inout Row) throws(StoreError) {
        try self.init(
            chunk: row.next(), task: row.next(), position: row.next(), isReplaced: row.next(), isDiscarded: row.next(),
            isWithheld: row.next())
    }
}

extension Chunk {
    /// SQL for the index of `chunk c` in time order. It differs from the ordinal once a cut has been moved.
    static let position = "COALESCE(c.original_ordinal, c.ordinal)"
    /// SQL for 1 if a cut of `chunk c` has been moved, and otherwise 0.
    static let isReplaced = "CASE WHEN c.replaced_at IS NULL THEN 0 ELSE 1 END"
}

extension SourceStore {
    /// - Complexity: O(log *n*) for *n* chunks.
    package func context(of task: TaskID) async throws(StoreError) -> ChunkContext {
        try await read { (db) throws(StoreError) in try db.context(of: task) }
    }
}

extension ChunkContextReading {
    func context(of task: TaskID) throws(StoreError) -> ChunkContext {
        let row = try one(
            """
            SELECT \(ChunkTask.columns), \(Source.columns), s.origin, s.media_erased_at
            FROM task t JOIN chunk c ON c.id = t.chunk JOIN source s ON s.id = c.source WHERE t.id = $1
            """, task, or: StoreError(.notFound, "There is no task \(task)."))
        let (current, source, origin, erasedAt) = try row.decode(
            ChunkTask.self, Source.self, String.self, Timestamp?.self)
        let (before, after) = try neighbours(of: current)
        return ChunkContext(
            current: current, source: source, isUpload: origin == "upload", isMediaErased: erasedAt != nil,
            before: before, after: after)
    }

    /// The passages next to a passage, or the chunks of the same channel that touch a chunk of a recording.
    ///
    /// A replaced chunk keeps the neighbours that it had, so that its context has no gap and no overlap.
    private func neighbours(of current: ChunkTask) throws(StoreError) -> (ChunkTask?, ChunkTask?) {
        func newest(_ condition: String, _ value: any SQLConvertible) throws(StoreError) -> ChunkTask? {
            let found: [ChunkTask] = try fetchAll(
                """
                SELECT \(ChunkTask.columns) FROM chunk c JOIN task t ON t.chunk = c.id
                WHERE c.source = $1 AND \(condition)
                """, current.chunk.source, value)
            return found.filter { $0.audio?.channel == current.audio?.channel }.max {
                $0.chunk.ordinal < $1.chunk.ordinal
            }
        }
        guard let span = current.audio else {
            return try (newest("c.ordinal = $2", current.position - 1), newest("c.ordinal = $2", current.position + 1))
        }
        return try (
            newest("c.end_unit = $2 AND c.media_key IS NOT NULL", span.startSample),
            newest("c.first_unit = $2 AND c.media_key IS NOT NULL", span.endSample)
        )
    }
}
