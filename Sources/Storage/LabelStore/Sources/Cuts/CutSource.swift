package import QuorumCore
package import ServiceRecords

/// A source with the tasks that it is cut into.
package struct CutSource: Sendable {
    package struct Part: Sendable {
        package let task: TaskID
        package let chunk: Chunk
        package let item: String?
        /// Whether one of its cuts has been moved, so that another chunk has taken over.
        package let isReplaced: Bool
    }

    package let source: Source
    /// False for an imported table.
    package let isUpload: Bool
    /// Whether retention has deleted its recordings.
    package let isMediaErased: Bool
    /// Whether the file itself was deleted, because a speaker in it was erased.
    package let isBlobErased: Bool
    /// In time order.
    package fileprivate(set) var parts: [Part] = []

    /// Differs whenever somebody has cut the source, or erased some of it.
    var revision: [Int64] { [source.id.value, source.state == .ready ? 1 : 0] + parts.map(\.chunk.id.value) }
}

extension SourceStore {
    /// Returns those of the files that the project has, by SHA-256.
    package func cutSources(_ sha256s: [String], in project: ProjectID) async throws(StoreError) -> [String: CutSource]
    {
        try await read { (db) throws(StoreError) in try db.cutSources(sha256s, in: project) }
    }
}

extension SourceStore.Transaction {
    func cutSources(_ sha256s: [String], in project: ProjectID) throws(StoreError) -> [String: CutSource] {
        var sources: [SourceID: CutSource] = [:]
        for row in try query(
            sha256s, after: [project],
            {
                """
                SELECT \(Source.columns), s.origin, s.media_erased_at, s.blob_erased_at FROM source s
                WHERE s.project = $1 AND s.sha256 IN \($0)
                """
            })
        {
            let (source, origin, mediaErasedAt, blobErasedAt) = try row.decode(
                Source.self, String.self, Timestamp?.self, Timestamp?.self)
            sources[source.id] = CutSource(
                source: source, isUpload: origin == "upload", isMediaErased: mediaErasedAt != nil,
                isBlobErased: blobErasedAt != nil)
        }
        for row in try query(
            sources.filter(\.value.isUpload).map(\.key),
            {
                """
                SELECT t.id, \(Chunk.columns), t.item, \(Chunk.isReplaced) FROM chunk c JOIN task t ON t.chunk = c.id
                WHERE c.source IN \($0) ORDER BY c.source, \(Chunk.position), c.id
                """
            })
        {
            let (task, chunk, item, isReplaced) = try row.decode(TaskID.self, Chunk.self, String?.self, Bool.self)
            sources[chunk.source]?.parts.append(.init(task: task, chunk: chunk, item: item, isReplaced: isReplaced))
        }
        return Dictionary(uniqueKeysWithValues: sources.values.map { ($0.source.sha256, $0) })
    }
}
