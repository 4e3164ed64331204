import Foundation
package import LabelServices
import LabelStore
import MediaStorage
import QuorumCore

/// Reports that a restore cannot reapply erasures because the revocation log is missing.
package struct MissingRevocationLog: Sendable {
    package let reason: ServerError
    /// Whether a log existed when the backup was made. Older versions had none.
    package let logExisted: Bool
}

/// Reapplies to a restored data folder, before it is published, the erasures and revocations made since the backup.
struct RevocationReplay {
    /// The restored folder.
    let data: DataDirectory
    /// The current path of the data folder that was backed up, if known.
    let original: String?
    /// Whether a log existed when the backup was made.
    let logExisted: Bool
    let environment: [String: String]

    /// - Parameter onMissingLog: Called if the log is missing. Throw from it to abort the restore.
    /// - Returns: What was reapplied; nil if there was nothing.
    func apply(to store: LabelStore, onMissingLog: (MissingRevocationLog) throws -> Void) async throws
        -> AppliedRevocations?
    {
        // The backup may have caught an erasure under way.
        for project in try await store.operations.busyProjects() {
            try await store.operations.finish(in: project, through: .erasure, at: .now)
        }
        let isLocal = try await store.sources.mediaLocation() == SourceStore.mediaFolder
        let entries = try await store.withMedia(dataFolder: original ?? data.path, environment: environment) {
            try await RevocationFiles($0, data).entries()
        }
        guard let entries else {
            try onMissingLog(MissingRevocationLog(reason: missingLogError(isLocal: isLocal), logExisted: logExisted))
            // Without the log, any session in the backup may have been revoked since.
            try await store.accounts.endSessions()
            return nil
        }
        let applied = try await store.erasure.apply(entries, at: .now)
        // A database that cannot be scrubbed is still worth restoring. Its server tries again, and reports the failure.
        try? await store.erasure.scrub()
        // Remote files belong to the original deployment until this one claims them.
        if isLocal { try await removeFiles(of: store) }
        return applied
    }

    /// Writes the log into the restored folder, for future restores.
    func writeLog(of store: LabelStore) async throws {
        guard try await store.sources.mediaLocation() == SourceStore.mediaFolder else { return }
        let log = RevocationFiles(FolderMediaStore(path: data.path), data)
        try await log.create()
        for entry in try await store.erasure.revocationEntries() { try await log.add(entry) }
    }

    private func removeFiles(of store: LabelStore) async throws {
        try await ErasedFileSweep(BlobStore(data: data, media: FolderMediaStore(path: data.path), store: store)).run()
    }

    private func missingLogError(isLocal: Bool) -> ServerError {
        let remedy =
            isLocal
            ? "Pass the previous data folder with \(option: .oldData)"
            : "Restore \(MediaKey.revocations) in the service's storage"
        let location = isLocal ? original.map { " from \($0)" } ?? "" : ""
        return ServerError(
            .revocations,
            "The log of what was erased and revoked since the backup is missing\(location). \(remedy), or pass "
                + "\(option: .withoutRevocations) and repeat the erasures yourself.")
    }
}
