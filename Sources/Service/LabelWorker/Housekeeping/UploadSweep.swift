import Foundation
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// Removes expired uploads, and partial files that no longer belong to an upload.
struct UploadSweep: MaintenanceTask {
    let name = "sweep uploads"
    let store: LabelStore
    let data: DataDirectory
    var now: @Sendable () -> Timestamp = { .now }

    func run() async throws {
        for id in try await store.sources.expiredUploads(at: now()) {
            guard try await isUnlocked(data.upload(id)) else { continue }
            try await blocking { try data.removeFiles(of: id) }
            try await store.sources.removeUpload(id)
        }
        try await removeOrphanedFiles()
    }

    /// Removes the partial files of uploads that have ended or were erased.
    func removeOrphanedFiles() async throws {
        for name in try FileManager.default.contentsOfDirectory(atPath: data.uploads) {
            let stem = String(name.prefix { $0 != "." })
            guard let id = UploadID(stem), try await !store.sources.isInProgress(id) else { continue }
            try await blocking { try data.removeFiles(of: id) }
        }
    }

    /// Whether no request is writing to the file. A missing file counts as unlocked.
    private func isUnlocked(_ path: String) async throws -> Bool {
        guard FileManager.default.fileExists(atPath: path) else { return true }
        return try FileLock(path, .exclusive) != nil
    }
}
