import DurableFiles
import Foundation
import LabelServices
package import LabelStore
package import MediaStorage
import QuorumCore

/// Content-addressed storage for uploaded files. A lock across all processes serializes recording and removing each
/// blob.
package struct BlobStore: Sendable {
    private static let lockPollInterval: Duration = .milliseconds(10)

    let data: DataDirectory
    let media: any MediaStore
    let store: LabelStore
    /// Serializes the tasks of this process before they contend for the file lock.
    private let processLock = KeyedLock()

    package init(data: DataDirectory, media: any MediaStore, store: LabelStore) {
        self.data = data
        self.media = media
        self.store = store
    }

    /// Stores a complete file durably, and calls `record` while the blob is locked against removal.
    ///
    /// The file stays at `path` until it is recorded, so any failure can be retried. On file systems without hard
    /// links, it stays only until it is stored. If `record` rejects the file, the blob is removed. An unrecorded blob
    /// left by a crash is harmless: uploading the file again replaces it.
    package func add<Value: Sendable>(
        _ path: String, sha256: String, record: () async throws -> Value
    ) async throws -> Value {
        let key = MediaKey.blob(sha256)
        // A remote upload can be slow, so do it before taking the lock.
        if media.isRemote { try await media.put(path, as: key, sha256: sha256) }
        let value = try await withLock(sha256) {
            if !media.isRemote {
                try await putLink(to: path, as: key)
            } else if try await media.entry(key) == nil {
                // The blob was removed along with an identical upload before the lock was taken.
                try await media.put(path, as: key, sha256: sha256)
            }
            return try await recordOrRemove(sha256, record)
        }
        await removeLink(path)
        return value
    }

    /// Folder storage moves the file that it is given, so give it a hard link and keep the original.
    private func putLink(to path: String, as key: String) async throws {
        let linkPath = "\(data.temporary)/blob-\(Secret().text)"
        guard try await blocking({ link(path, linkPath) == 0 }) else {
            return try await media.put(path, as: key, sha256: nil)
        }
        // The link remains if the blob was already a link to the same file, because `rename` then does nothing.
        try await withCleanUp(
            { try await media.put(linkPath, as: key, sha256: nil) }, cleanUp: { await removeLink(linkPath) })
    }

    /// Calls `record`, and removes the blob if the store rejects it. Otherwise it would be orphaned.
    private func recordOrRemove<Value: Sendable>(
        _ sha256: String, _ record: () async throws -> Value
    ) async throws -> Value {
        do {
            return try await record()
        } catch {
            if let error = error as? StoreError, error.isClientError { try await removeIfUnusedWhileLocked(sha256) }
            throw error
        }
    }

    /// Removes a blob unless a source still uses it. Failed sources do not count.
    package func removeIfUnused(sha256: String) async throws {
        try await withLock(sha256) { try await removeIfUnusedWhileLocked(sha256) }
    }

    private func removeIfUnusedWhileLocked(_ sha256: String) async throws {
        guard try await !store.sources.isInUse(sha256: sha256) else { return }
        try await media.remove(MediaKey.blob(sha256))
    }

    /// Calls `body` with exclusive access, across all processes, to the storage's ownership marker.
    func withOwnerLock<Value: Sendable>(_ body: () async throws -> Value) async throws -> Value {
        try await withLock(key: media.isRemote ? "remote" : "owner", body)
    }

    private func withLock<Value: Sendable>(_ sha256: String, _ body: () async throws -> Value) async throws -> Value {
        // Stripe the locks by hash prefix to bound the number of lock files.
        try await withLock(key: media.isRemote ? "remote" : String(sha256.prefix(2)), body)
    }

    private func withLock<Value: Sendable>(key: String, _ body: () async throws -> Value) async throws -> Value {
        try await processLock.withLock(key) {
            while true {
                // Poll instead of blocking, because the lock's holder may need this thread to finish.
                if let lock = try FileLock(data.blobLock(key), .exclusive) {
                    // Machines that share remote storage may not share a folder, so lock in the database too.
                    let value = try await media.isRemote ? store.sources.withBlobLock(body) : body()
                    _ = consume lock
                    return value
                }
                try await Task.sleep(for: Self.lockPollInterval)
            }
        }
    }
}

/// Unlinks a file, ignoring any failure.
func removeLink(_ path: String) async { _ = try? await blocking { unlink(path) } }
