package import QuorumCore
package import ServiceRecords

/// Timings describe a chunk's audio and not its label, so a version does not freeze them.
extension SourceStore {
    /// Returns the timings of a page of chunks, the oldest first.
    package func timings(of chunks: [ChunkID]) async throws(StoreError) -> [ChunkID: [Timing]] {
        try await read { (db) throws(StoreError) in try db.timings(of: chunks) }
    }

    /// A number that changes whenever a timing is added to an example of the version, or nil if they have none.
    package func timingRevision(of version: VersionID) async throws(StoreError) -> Int64? {
        try await read { (db) throws(StoreError) in
            try db.one(
                """
                SELECT CAST(SUM(m.id) AS BIGINT) FROM version_example e CROSS JOIN task t CROSS JOIN chunk_timing m
                WHERE e.version = $1 AND t.id = e.task AND m.chunk = t.chunk
                """, version
            ).decode(Int64?.self)
        }
    }

    /// Does nothing if the task has been erased.
    package func add(_ timing: Timing, to task: TaskID, in project: ProjectID) async throws(StoreError) {
        try await write { (db) throws(StoreError) in
            _ = try db.lockProjectSettings(project)
            try db.add(timing, to: task)
        }
    }
}

extension PredictionWriting {
    /// Makes a timing the latest of a task's recording, without storing it twice.
    ///
    /// - Parameter isRelative: Whether its times count from the start of the chunk.
    func add(_ timing: Timing, to task: TaskID, isRelative: Bool = false) throws(StoreError) {
        guard !timing.parts.isEmpty,
            let row = try first(
                """
                SELECT c.id, c.start_time FROM task t JOIN chunk c ON c.id = t.chunk
                WHERE t.id = $1 AND c.start_time IS NOT NULL
                """, task)
        else { return }
        let (chunk, start) = try row.decode(ChunkID.self, Double.self)
        let parts = JSONTree.array(timing.parts.compactMap { $0.moved(by: isRelative ? start : 0).stored }).json
        let isSame = "chunk = $1 AND origin = $2 AND parts = $3"
        try run(
            "DELETE FROM chunk_timing WHERE \(isSame) AND id < (SELECT MAX(id) FROM chunk_timing WHERE chunk = $1)",
            chunk, timing.origin.rawValue, parts)
        if try exists("SELECT 1 FROM chunk_timing WHERE \(isSame)", chunk, timing.origin.rawValue, parts) { return }
        try run(
            "INSERT INTO chunk_timing (chunk, origin, parts) VALUES ($1, $2, $3)", chunk, timing.origin.rawValue, parts)
    }
}

extension SourceStore.Transaction {
    /// Gives a new task its part of the latest timings of the adjacent chunks that it was cut from.
    func inheritTimings(of chunks: [ChunkID], for task: TaskID, _ span: AudioSpan) throws(StoreError) {
        let all = try timings(of: chunks)
        let time = span.start...max(span.start, span.end)
        for origin in Timing.Origin.allCases {
            let parts = chunks.flatMap { all[$0]?.last { $0.origin == origin }?.parts ?? [] }
            let own = parts.filter { time.contains($0.middle) }.map { $0.kind == .cue ? $0.clamped(to: time) : $0 }
            try add(Timing(own, from: origin), to: task)
        }
    }

    fileprivate func timings(of chunks: [ChunkID]) throws(StoreError) -> [ChunkID: [Timing]] {
        var timings: [ChunkID: [Timing]] = [:]
        let rows = try query(chunks) {
            "SELECT chunk, origin, parts FROM chunk_timing WHERE chunk IN \($0) ORDER BY id"
        }
        for row in rows {
            let (chunk, name, json) = try row.decode(ChunkID.self, String.self, String.self)
            guard let origin = Timing.Origin(rawValue: name), let parts = JSONTree(json)?.elements else { continue }
            timings[chunk, default: []].append(Timing(parts.compactMap(TimedText.init(stored:)), from: origin))
        }
        return timings
    }
}

extension TimedText {
    /// `[text, start, end, kind]` in microseconds, or nil if no recording has such times.
    fileprivate var stored: JSONTree? {
        guard start.isFinite, end <= 1e9 else { return nil }
        let times = [start, end].map { JSONTree(integer: Int((max($0, 0) * 1e6).rounded())) }
        return .array([.string(text)] + times + [JSONTree(integer: kind.rawValue)])
    }

    init?(stored: JSONTree) {
        guard let values = stored.elements, values.count == 4, let text = values[0].text,
            let start = values[1].integer, let end = values[2].integer,
            let kind = values[3].integer.flatMap(Kind.init)
        else { return nil }
        self.init(text, start: Double(start) / 1e6, end: Double(end) / 1e6, kind: kind)
    }
}
