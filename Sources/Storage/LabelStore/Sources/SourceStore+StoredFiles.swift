internal import MediaStorage
package import QuorumCore
package import ServiceRecords

extension SourceStore {
    /// Records the hashes of chunks that were stored without one.
    package func record(_ hashes: [(chunk: ChunkID, sha256: String)]) async throws(StoreError) {
        for batch in hashes.batches(of: 1000) {
            try await write { (db) throws(StoreError) in
                for (chunk, sha256) in batch {
                    try db.run(
                        "UPDATE chunk SET media_sha256 = $2 WHERE id = $1 AND media_sha256 IS NULL", chunk, sha256)
                }
            }
        }
    }

    /// Whether retention has taken the files in a task's fields. Another task may still have the same ones.
    package func hasExpiredFiles(_ task: TaskID) async throws(StoreError) -> Bool {
        try await readExists(
            "SELECT 1 FROM task t JOIN chunk c ON c.id = t.chunk WHERE t.id = $1 AND c.files_erased = 1", task)
    }
}

extension Connection {
    /// The folders whose chunks are in use. Each attempt at cutting a source writes its own folder.
    ///
    /// A text and a source that is still being cut have no recordings to tell by, so all of their folders are in use.
    func chunkFolders() throws(StoreError) -> [String] {
        var sources = Set(
            try all("SELECT id FROM source WHERE state <> 'failed' AND media_erased_at IS NULL").decodeAll(Int64.self))
        var folders: Set<String> = []
        try forEachRecording { file, source in
            sources.remove(source)
            folders.insert(file.key.split(separator: "/").dropLast().joined(separator: "/") + "/")
        }
        return folders + sources.map { MediaKey.chunk("\($0)/") }
    }

    func recordedChunks() throws(StoreError) -> [RecordedFile] {
        var files: [RecordedFile] = []
        try forEachRecording { file, _ in files.append(file) }
        return files
    }

    /// Calls `body` with each audio chunk whose media still exists, and with the ID of its source.
    private func forEachRecording(_ body: (RecordedFile, Int64) -> Void) throws(StoreError) {
        var last: Int64 = 0
        while true {
            let page = try all(
                """
                SELECT c.id, c.media_key, c.media_sha256, s.id FROM chunk c JOIN source s ON s.id = c.source
                WHERE c.id > $1 AND c.media_key IS NOT NULL AND s.media_erased_at IS NULL ORDER BY c.id LIMIT 10000
                """, last)
            guard !page.isEmpty else { return }
            for row in page {
                let (chunk, key, sha256, source) = try row.decode(ChunkID.self, String.self, String?.self, Int64.self)
                body(RecordedFile(key: MediaKey.chunk(key), sha256: sha256, chunk: chunk), source)
                last = chunk.value
            }
        }
    }
}
