import FileHashing
import Foundation
import LabelServices
import LabelStore
import LabelWorker
import NIOCore
import QuorumCore
import ServiceRecords

/// Receives files in pieces, so that an interrupted upload can resume.
///
/// The database holds the authoritative offset. It advances only after the bytes are on disk, and reaches the end only
/// in the transaction that creates the source. After a crash, the client resends everything beyond that offset. If the
/// file was already complete, the resent bytes are discarded.
struct ResumableUploads: Sendable {
    /// The number of bytes after which progress is saved in the middle of a request.
    private static let checkpointBytes: Int64 = 16 << 20
    private static let writeBufferBytes = 1 << 20

    let store: LabelStore
    let data: DataDirectory
    let blobs: BlobStore
    let limit: UploadLimit
    /// How long an idle upload is kept.
    let lifetime: Duration
    let onJobQueued: @Sendable () -> Void

    /// - Parameter sha256: The hash that the complete file must have, if the client provided one.
    func begin(
        _ metadata: UploadMetadata, length: Int64, sha256: String?, in project: ProjectID, by user: User
    ) async throws -> Upload {
        guard length > 0 else { throw UploadLimit.empty("Upload-Length") }
        try limit.check(length)
        var new = NewUpload(
            project: project, filename: metadata.filename, details: metadata.details,
            sha256: try sha256.map(Self.validatedHash), length: length, cutting: metadata.cutting)
        new.companion = metadata.companion
        let upload = try await store.sources.beginUpload(new, by: user.id, for: lifetime, at: .now)
        let path = data.upload(upload.id)
        do {
            try await blocking { try PartialFile.create(path) }
        } catch {
            try await store.sources.removeUpload(upload.id)
            throw error
        }
        return upload
    }

    func upload(_ id: UploadID, in project: ProjectID, of user: User) async throws -> Upload {
        try await store.sources.upload(id, in: project, of: user.id, at: .now)
    }

    /// Appends bytes at `offset`. Once the file is complete, it becomes a source.
    ///
    /// If the stream is interrupted, the bytes received so far are kept, unless they have a checksum to verify.
    ///
    /// - Throws: `DomainError` if the offset or checksum is wrong, there are more bytes than declared, or another
    ///   request is writing.
    func append(
        _ stream: ByteStream, at offset: Int64, checksum: TusChecksum?, to id: UploadID, in project: ProjectID,
        by user: User
    ) async throws -> Upload {
        let beforeLocking = try await upload(id, in: project, of: user)
        let isFinished = beforeLocking.source != nil
        if isFinished, offset == beforeLocking.length { return beforeLocking }
        guard let lock = try FileLock(data.upload(id), .exclusive) else { throw DomainError.uploadInUse }
        // Read it again, because another request may have advanced the offset before the lock was taken.
        let upload = try await upload(id, in: project, of: user)
        guard offset == upload.offset else {
            throw DomainError.conflict(
                "The upload is at byte \(upload.offset), not \(offset); get the offset with HEAD and resume from there."
            )
        }
        let isCompleteOnDisk = access(data.completionMarker(of: id), F_OK) == 0
        guard let file = try PartialFile(data.upload(id), keeping: isCompleteOnDisk ? upload.length : offset) else {
            try await remove(id)
            throw DomainError(.gone, "The partial upload of \"\(upload.filename)\" is lost; upload the file again.")
        }
        let newOffset =
            try await isCompleteOnDisk ? discard(stream, of: upload) : receive(stream, of: upload, checksum, into: file)
        let result =
            if newOffset == upload.length {
                try await finish(upload)
            } else {
                try await store.sources.advanceUpload(id, to: newOffset, for: lifetime, at: .now)
            }
        // Keeps the lock alive until the new offset is recorded.
        _ = consume lock
        return result
    }

    /// Deletes an upload. If it has already become a source, the source is kept.
    func terminate(_ id: UploadID, in project: ProjectID, by user: User) async throws {
        let upload = try await upload(id, in: project, of: user)
        guard upload.source == nil else { return try await store.sources.removeUpload(id) }
        guard let lock = try FileLock(data.upload(id), .exclusive) else { throw DomainError.uploadInUse }
        try await remove(id)
        _ = consume lock
    }

    /// Discards the resent end of a file that is complete on disk but was never recorded.
    private func discard(_ stream: ByteStream, of upload: Upload) async throws -> Int64 {
        var received: Int64 = 0
        for try await part in stream.buffers {
            received += Int64(part.readableBytes)
            try Self.check(received, fits: upload)
        }
        return upload.length
    }

    /// - Returns: The new offset.
    private func receive(
        _ stream: ByteStream, of upload: Upload, _ checksum: TusChecksum?, into file: PartialFile
    ) async throws -> Int64 {
        if let declaredLength = stream.declaredLength {
            try Self.check(declaredLength, fits: upload)
        }
        var checksum = checksum
        var (checkpointOffset, writeOffset) = (upload.offset, upload.offset)
        var buffer = ByteBuffer()
        do {
            for try await part in stream.buffers {
                let received = writeOffset - upload.offset + Int64(buffer.readableBytes + part.readableBytes)
                try Self.check(received, fits: upload)
                checksum?.update(part.readableBytesView)
                buffer.writeImmutableBuffer(part)
                guard buffer.readableBytes >= Self.writeBufferBytes else { continue }
                try await file.write(buffer, at: writeOffset)
                writeOffset += Int64(buffer.readableBytes)
                buffer.clear()
                // Bytes with a checksum count only once verified, and only `finish` may record the final offset.
                let canCheckpoint = checksum == nil && writeOffset < upload.length
                guard canCheckpoint, writeOffset - checkpointOffset >= Self.checkpointBytes else { continue }
                try await file.synchronize()
                try await store.sources.advanceUpload(upload.id, to: writeOffset, for: lifetime, at: .now)
                checkpointOffset = writeOffset
            }
            try await file.write(buffer, at: writeOffset)
            try checksum?.check()
            try await file.synchronize()
        } catch {
            // Use an unstructured task, because this one is cancelled when the connection drops.
            if checksum == nil {
                await Task { [writeOffset, buffer] in await savePartial(buffer, at: writeOffset, of: upload, file) }
                    .value
            }
            throw error
        }
        return writeOffset + Int64(buffer.readableBytes)
    }

    /// Saves the bytes received before an interruption, on a best-effort basis.
    private func savePartial(_ bytes: ByteBuffer, at position: Int64, of upload: Upload, _ file: PartialFile) async {
        // Stay one byte short of the full length, so that the client sends another request, which finishes the upload.
        let newOffset = min(position + Int64(bytes.readableBytes), upload.length - 1)
        guard newOffset > upload.offset else { return }
        do {
            try await file.write(bytes, at: position)
            try await file.synchronize()
            try await store.sources.advanceUpload(upload.id, to: newOffset, for: lifetime, at: .now)
        } catch {
            // The client resumes from the last checkpoint.
        }
    }

    /// Verifies the complete file, moves it to storage, and records it as a source.
    private func finish(_ upload: Upload) async throws -> Upload {
        let path = data.upload(upload.id)
        let sha256 = try await blocking { try FileSHA256(path: path).hexadecimal }
        if let expected = upload.sha256, expected != sha256 {
            try await remove(upload.id)
            throw DomainError.invalid(
                "sha256",
                "\"\(upload.filename)\" has the SHA-256 \(sha256), but \(expected) was declared. It changed "
                    + "during the upload or was corrupted in transit; upload it again.")
        }
        try await blocking { try PartialFile.create(data.completionMarker(of: upload.id)) }
        // Record the hash first, so that a concurrent erasure can find the blob in storage.
        if upload.sha256 == nil { try await store.sources.recordDigest(sha256, of: upload.id) }
        do {
            let finished = try await blobs.add(path, sha256: sha256) {
                try await store.sources.finishUpload(upload.id, sha256: sha256, for: lifetime, at: .now)
            }
            _ = try? await blocking { unlink(data.completionMarker(of: upload.id)) }
            onJobQueued()
            return finished
        } catch let error as StoreError {
            // A retry would be rejected too.
            if error.code == .conflict { try await remove(upload.id) }
            throw error
        }
    }

    private func remove(_ id: UploadID) async throws {
        try await blocking { try data.removeFiles(of: id) }
        try await store.sources.removeUpload(id)
    }

    private static func check(_ bytes: Int64, fits upload: Upload) throws {
        guard bytes <= upload.length - upload.offset else {
            throw DomainError(
                .tooLarge,
                "The data exceeds the declared \(upload.length) bytes; start a new upload with the correct length.")
        }
    }

    private static func validatedHash(_ text: String) throws -> String {
        let hash = text.lowercased()
        guard hash.utf8.count == 64, hash.allSatisfy({ $0.isASCII && $0.isHexDigit }) else {
            throw DomainError.invalid("sha256", "The sha256 must be 64 hexadecimal digits.")
        }
        return hash
    }
}

extension DomainError {
    fileprivate static let uploadInUse = DomainError(
        .locked, "Another request is sending this upload; wait for it to finish, then get the offset with HEAD.",
        retryAfter: .seconds(5))
}
