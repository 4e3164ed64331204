package import QuorumCore
package import ServiceRecords

/// A file that was uploaded to a project and is cut into tasks.
package struct UploadedFile: Sendable {
    package let source: SourceID
    package let name: String
    package let sha256: String
    /// nil until the file is cut.
    package let kind: MediaKind?
}

/// A task and the part of an uploaded file that it covers.
package struct UploadedTask: Sendable {
    package let task: TaskID
    package let content: ChunkContent
}

extension SourceStore.Transaction {
    /// Leaves out companions and the files that failed.
    ///
    /// - Parameter part: Letters and digits that their names have, in lower case.
    func uploadedFiles(in project: ProjectID, containing part: String = "") throws(StoreError) -> [UploadedFile] {
        try all(
            """
            SELECT id, filename, sha256, CASE WHEN state = 'ready' THEN kind END FROM source
            WHERE project = $1 AND origin = 'upload' AND state <> 'failed' AND import_as IS NULL
            AND LOWER(filename) LIKE $2
            """, project, "%\(part)%"
        ).decodeAll { (row) throws(StoreError) in
            try UploadedFile(source: row.next(), name: row.next(), sha256: row.next(), kind: row.next())
        }
    }
}

extension SourceStore {
    package func uploadedFiles(in project: ProjectID) async throws(StoreError) -> [UploadedFile] {
        try await read { (db) throws(StoreError) in try db.uploadedFiles(in: project) }
    }

    /// Returns the rows that are about an imported item, whatever upload they also name.
    package func rowsOfExisting(_ items: [ImportedItem], in project: ProjectID) async throws(StoreError) -> Set<Int> {
        try await read { (db) throws(StoreError) in try db.rowsOfExisting(items, in: project) }
    }

    package func tasks(of file: UploadedFile) async throws(StoreError) -> [UploadedTask] {
        try await read { (db) throws(StoreError) in try db.uploadedTasks(of: file.source) }
    }
}

extension ProjectReading {
    /// Returns a source's tasks in order, without those that were replaced or erased.
    func uploadedTasks(of source: SourceID) throws(StoreError) -> [UploadedTask] {
        try all(
            """
            SELECT t.id, \(Chunk.columns) FROM chunk c JOIN task t ON t.chunk = c.id
            WHERE c.source = $1 AND c.replaced_at IS NULL AND c.erasure IS NULL
            ORDER BY \(Chunk.position)
            """, source
        ).decodeAll(TaskID.self, Chunk.self).map { UploadedTask(task: $0, content: $1.content) }
    }
}
