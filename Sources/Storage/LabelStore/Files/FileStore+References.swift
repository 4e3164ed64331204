import QuorumCore
package import ServiceRecords

/// A file that the media store must have.
package struct RecordedFile: Sendable, Hashable {
    package let key: String
    /// nil for a file from a release that recorded no hash.
    package let sha256: String?
    /// The size, where it is recorded.
    package var bytes: Int64?
    package var chunk: ChunkID?
}

/// A snapshot of which stored files the database references.
package struct FileReferences: Sendable {
    /// Keys, and folders with a final slash.
    fileprivate let paths: Set<String>

    package func includes(_ key: String) -> Bool {
        paths.contains(key) || key.indices.contains { key[$0] == "/" && paths.contains(String(key[...$0])) }
    }
}

extension FileStore {
    /// - Complexity: O(*n*) memory for *n* uploads and folders.
    package func references() async throws(StoreError) -> FileReferences {
        try await read { (db) throws(StoreError) in
            var paths: Set<String> = []
            for ledger in DeclaredFile.all.compactMap(\.ledger) { paths.formUnion(try ledger.inUse(db)) }
            return FileReferences(paths: paths)
        }
    }

    /// - Complexity: O(*n*) memory for *n* stored files.
    package func recordedFiles() async throws(StoreError) -> [RecordedFile] {
        try await read { (db) throws(StoreError) in
            var files: [RecordedFile] = []
            for recorded in DeclaredFile.all.compactMap(\.ledger?.recorded) { files += try recorded(db) }
            // An upload can be of two kinds.
            var keys: Set<String> = []
            return files.filter { keys.insert($0.key).inserted }
        }
    }
}
