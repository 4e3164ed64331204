internal import QuorumCore
internal import ServiceRecords

extension ErasureStore.Transaction {
    /// Returns a revocation for each source that has chunks marked by an erasure.
    ///
    /// - Parameter name: The speaker whose name is also taken from the sources that carry it.
    func chunkRevocations(
        of erasure: Int64, in project: ProjectID, speaker name: String? = nil, besides wholeSources: Set<SourceID> = []
    ) throws(StoreError) -> [Revocation] {
        var erased: [SourceID: ErasedChunks] = [:]
        for chunk in try chunkPositions(where: "erasure = $1", erasure) {
            erased[chunk.source, default: ErasedChunks()].add(id: chunk.id, ordinal: chunk.ordinal, span: chunk.span)
        }
        // A source can carry the speaker's name even if none of its chunks are theirs.
        var revocations: [Revocation] = []
        for row in try all(
            """
            SELECT s.id, s.created_at, CASE WHEN s.group_name = $2 THEN 1 ELSE 0 END FROM source s
            WHERE s.project = $1
            AND (s.group_name = $2 OR s.id IN (SELECT c.source FROM chunk c WHERE c.erasure = $3)) ORDER BY s.id
            """, project, name, erasure)
        {
            let (source, createdAt, namesSpeaker) = try row.decode(SourceID.self, Timestamp.self, Bool.self)
            guard !wholeSources.contains(source) else { continue }
            var chunks = erased[source, default: ErasedChunks()]
            chunks.clearsGroupName = namesSpeaker
            revocations.append(Revocation(.chunks, source, createdAt: createdAt, details: chunks.details))
        }
        return revocations
    }

    /// Returns a `.chunks` revocation unchanged, or as one of its whole source if this database cannot tell what is the
    /// speaker's: the file is not cut yet, or it has none of the erased chunks and either the revocation has no times or
    /// an earlier cut may have the speaker's name elsewhere.
    func applicableForm(of revocation: Revocation) throws(StoreError) -> Revocation {
        let source: Source? = try fetchFirst(
            "SELECT \(Source.columns) FROM source s WHERE s.id = $1 AND s.created_at = $2", revocation.id,
            revocation.createdAt)
        guard let source else { return revocation }
        // The backup may have caught a copy before it had these chunks.
        while try copyNextTasks(into: source.project) {}

        let erased = ErasedChunks(revocation)
        let whole = Revocation(
            .source, source.id, createdAt: revocation.createdAt, details: [Tombstone.Kind.speaker.rawValue])
        guard !erased.ids.isEmpty else { return revocation }
        if try exists("SELECT 1 FROM source WHERE id = $1 AND origin = 'upload' AND state <> 'ready'", source.id) {
            return whole
        }
        guard source.kind == .audio else { return revocation }
        let chunks = try chunkPositions(where: "source = $1", source.id)
        if chunks.contains(where: { chunk in erased.ids.contains { $0.contains(chunk.id) } }) { return revocation }
        if erased.spans.isEmpty { return whole }
        // A recording with answers cannot have been cut again.
        let mayNameSpeaker = try exists(
            """
            SELECT 1 FROM chunk n WHERE n.source = $1 AND COALESCE(n.speaker, n.group_name) IS NOT NULL AND NOT EXISTS (
                SELECT 1 FROM chunk c JOIN task t ON t.chunk = c.id JOIN annotation a ON a.task = t.id WHERE c.source = $1)
            LIMIT 1
            """, source.id)
        return mayNameSpeaker ? whole : revocation
    }

    /// Repeats the erasure of some of a source's chunks on a restored database.
    func replay(_ erased: ErasedChunks, in source: Source, at: Timestamp) throws(StoreError) {
        var (column, ranges) = erased.ordinals.isEmpty ? ("id", erased.ids) : ("ordinal", erased.ordinals)
        if !erased.spans.isEmpty {
            let chunks = try chunkPositions(where: "source = $1", source.id)
            let recorded = chunks.compactMap { chunk in chunk.span.map { (ordinal: chunk.ordinal, span: $0) } }
            (column, ranges) = ("ordinal", erased.matches(among: recorded).map { $0...$0 })
            // The recording has the erased audio even if none of these chunks has it.
            try removeRecording(of: source.id, at: at)
        }
        let id = try insertTombstone(.speaker, in: source.project, by: nil, at: at)
        for range in ranges {
            try run(
                "UPDATE chunk SET erasure = $4 WHERE source = $1 AND \(column) BETWEEN $2 AND $3", source.id,
                range.lowerBound, range.upperBound, id)
        }
        try countMarked(by: id, sources: 0)
        try removeMarkedTasks(of: id, at: at)
        if erased.clearsGroupName { try run("UPDATE source SET group_name = NULL WHERE id = $1", source.id) }
    }

    private func chunkPositions(
        where condition: String, _ argument: any SQLConvertible
    ) throws(StoreError) -> [ChunkPosition] {
        try fetchAll("SELECT \(ChunkPosition.columns) FROM chunk WHERE \(condition) ORDER BY id", argument)
    }
}

/// Where a chunk lies in its source.
private struct ChunkPosition: RowRecord {
    /// Columns of `chunk`.
    static let columns: ColumnList = "source, id, ordinal, start_time, end_time, channel"

    let source: SourceID
    let id: Int64
    let ordinal: Int64
    /// Nil for a text.
    let span: ErasedChunks.Span?

    init(row: inout Row) throws(StoreError) {
        source = try row.next()
        id = try row.next()
        ordinal = try row.next()
        let start: Double? = try row.next()
        let end: Double? = try row.next()
        let channel: Int64? = try row.next()
        if let start, let end {
            span = .init(start: Int64((1000 * start).rounded()), end: Int64((1000 * end).rounded()), channel: channel)
        } else {
            span = nil
        }
    }
}
