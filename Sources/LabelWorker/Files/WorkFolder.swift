import Foundation
import LabelServices
package import QuorumCore

/// A temporary folder that is locked while in use, so that other processes can tell when it has been abandoned.
package enum WorkFolder {
    private static let lockName = "/lock"
    private static let resumablePrefix = "resumable-"
    /// Covers the time between creating a folder and locking it.
    private static let gracePeriod: Duration = .seconds(10)

    /// Calls `body` with the path of a new folder (mode 0700) and removes the folder afterwards.
    ///
    /// - Parameter purpose: The prefix of the folder's name.
    package static func use<Value>(
        for purpose: String, in data: DataDirectory, _ body: (String) async throws -> Value
    ) async throws -> Value {
        let path = "\(data.temporary)/\(purpose)-\(Secret().text.prefix(12))"
        try await blocking {
            try FileManager.default.createDirectory(
                atPath: path, withIntermediateDirectories: false, attributes: [.posixPermissions: 0o700])
        }
        do {
            let lock = try FileLock(path + lockName, .exclusive)
            let value = try await body(path)
            // Keeps the lock alive until `body` has returned.
            _ = consume lock
            await remove(path)
            return value
        } catch {
            await remove(path)
            throw error
        }
    }

    /// Calls `body` with a folder that holds whatever a killed attempt at the job left, and removes it afterwards.
    ///
    /// If an earlier attempt still uses that folder, `body` gets a new one.
    package static func resume<Value>(
        _ job: JobID, in data: DataDirectory, _ body: (String) async throws -> Value
    ) async throws -> Value {
        let path = "\(data.temporary)/\(resumablePrefix)\(job)"
        try await blocking {
            try FileManager.default.createDirectory(
                atPath: path, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
        }
        guard let lock = try FileLock(path + lockName, .exclusive) else {
            return try await use(for: "job-\(job)", in: data, body)
        }
        let outcome: Result<Value, any Error>
        do { outcome = .success(try await body(path)) } catch { outcome = .failure(error) }
        // Move the folder away while it is locked, so that no other attempt resumes a half-deleted one.
        let discarded = "\(data.temporary)/job-\(job)-\(Secret().text.prefix(12))"
        await remove(rename(path, discarded) == 0 ? discarded : path)
        _ = consume lock
        return try outcome.get()
    }

    /// The job that may resume the folder with this name, if any.
    static func resumingJob(of name: String) -> JobID? {
        name.hasPrefix(resumablePrefix) ? JobID(String(name.dropFirst(resumablePrefix.count))) : nil
    }

    /// Removes the folders of processes that were killed, except those that a job will resume.
    static func removeAbandoned(in data: DataDirectory, willResume: (JobID) async throws -> Bool) async throws {
        let cutoff = Date(timeIntervalSinceNow: -Double(gracePeriod.components.seconds))
        for name in try FileManager.default.contentsOfDirectory(atPath: data.temporary) {
            if let job = resumingJob(of: name), try await willResume(job) { continue }
            let path = "\(data.temporary)/\(name)"
            let attributes = try? FileManager.default.attributesOfItem(atPath: path)
            guard attributes?[.type] as? FileAttributeType == .typeDirectory,
                let modified = attributes?[.modificationDate] as? Date, modified <= cutoff, isAbandoned(path)
            else { continue }
            await remove(path)
        }
    }

    private static func isAbandoned(_ path: String) -> Bool {
        do {
            return try FileLock(path + lockName, .exclusive) != nil
        } catch {
            // The folder has been removed in the meantime.
            return false
        }
    }

    private static func remove(_ path: String) async {
        try? await blocking { try FileManager.default.removeItem(atPath: path) }
    }
}
