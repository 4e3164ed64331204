import Foundation
import LabelServices
import LabelStore
import LabelWorker
import QuorumCore
import ServiceRecords

/// Receives files in a single request. A file is flushed to disk before it is recorded, and is stored under its hash,
/// never under a name that the client chose.
struct UploadService: Sendable {
    let store: LabelStore
    let data: DataDirectory
    let blobs: BlobStore
    let limit: UploadLimit
    let onJobQueued: @Sendable () -> Void

    /// Stores a file and queues its chunking job. If this throws, nothing of the upload is kept.
    func receive(
        _ bytes: ByteStream, _ metadata: UploadMetadata, into project: ProjectID, by user: User
    ) async throws -> Source {
        try await keep(bytes, metadata, in: project) { upload in
            var new = NewSource(
                project: project, filename: metadata.filename, sha256: upload.sha256, bytes: upload.bytes,
                details: metadata.details, cutting: metadata.cutting)
            new.companion = metadata.companion
            return try await store.sources.addSource(new, by: user.id, at: .now)
        }
    }

    /// Stores a file that the project's rules allow, and calls `enqueue` to record it together with the job that
    /// processes it.
    func keep<Value: Sendable>(
        _ bytes: ByteStream, _ metadata: UploadMetadata, in project: ProjectID,
        enqueue: (ReceivedFile) async throws -> Value
    ) async throws -> Value {
        let declaredLength = bytes.declaredLength
        if let declaredLength { try limit.check(declaredLength) }
        try await store.sources.validateUpload(
            filename: metadata.filename, details: metadata.details, bytes: declaredLength, to: project)
        return try await data.withScratchFolder(for: "upload") { folder in
            let upload = try await ReceivedFile(bytes, at: folder + "/file", limit: limit, durably: true)
            let value = try await blobs.add(upload.path, sha256: upload.sha256) { try await enqueue(upload) }
            onJobQueued()
            return value
        }
    }

    /// Removes a source that failed to process.
    func remove(_ source: SourceID, from project: ProjectID, by user: User) async throws {
        let sha256 = try await store.sources.source(source).sha256
        try await store.sources.removeFailedSource(source, in: project, by: user.id, at: .now)
        try await blobs.removeIfUnused(sha256: sha256)
    }
}
