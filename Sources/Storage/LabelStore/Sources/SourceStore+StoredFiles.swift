package import QuorumCore

extension SourceStore {
    /// Returns the SHA-256 of every stored upload and file of a field. Failed uploads, expired uploads and imported
    /// tables have no stored file.
    package func uploadsInUse() async throws(StoreError) -> [String] {
        try await readAll(
            """
            SELECT DISTINCT sha256 FROM source
            WHERE state <> 'failed' AND origin = 'upload' AND media_erased_at IS NULL AND blob_erased_at IS NULL
            UNION SELECT sha256 FROM chunk_file
            """)
    }

    /// Returns the sources that have not failed and whose media has not been erased.
    package func sourcesWithMedia() async throws(StoreError) -> Set<SourceID> {
        let ids: [SourceID] = try await readAll(
            "SELECT id FROM source WHERE state <> 'failed' AND media_erased_at IS NULL")
        return Set(ids)
    }

    package func versionDigests() async throws(StoreError) -> Set<String> {
        try await read { (db) throws(StoreError) in
            try Set(db.all("SELECT digest FROM version WHERE unfinished = 0").decodeAll(String.self))
        }
    }

    /// Returns a page of the audio chunks whose media still exists, with their storage keys.
    ///
    /// - Parameter after: The last chunk of the previous page.
    package func recordings(after: ChunkID?, limit: Int) async throws(StoreError) -> [(
        chunk: ChunkID, key: String, sha256: String?
    )] {
        try await read { (db) throws(StoreError) in
            try db.all(
                """
                SELECT c.id, c.media_key, c.media_sha256 FROM chunk c JOIN source s ON s.id = c.source
                WHERE c.id > $1 AND c.media_key IS NOT NULL AND s.media_erased_at IS NULL ORDER BY c.id LIMIT $2
                """, after?.value ?? 0, limit
            ).decodeAll { (row) throws(StoreError) in try (row.next(), row.next(), row.next()) }
        }
    }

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
