import DurableFiles
import Foundation
import LabelServices
import QuorumCore
import ServiceRecords

extension DataDirectory {
    private static let resumablePrefix = "resumable-"
    /// Covers the time between creating a folder and locking it.
    private static let gracePeriod: TimeInterval = 10

    /// Calls `body` with the path of a new `ScratchFolder`, and removes the folder afterwards.
    ///
    /// - Parameter purpose: The prefix of the folder's name.
    package func withScratchFolder<Value>(
        for purpose: String, _ body: (String) async throws -> Value
    ) async throws -> Value {
        try await use(blocking { try ScratchFolder(in: temporary, purpose: purpose) }, body)
    }

    /// Calls `body` with a folder that holds whatever a killed attempt at the job left, and removes it afterwards.
    ///
    /// If an earlier attempt still uses that folder, `body` gets a new one.
    ///
    /// - Parameter willResume: Says whether to keep the folder after `body` has thrown this error.
    func withScratchFolder<Value>(
        resuming job: JobID, _ body: (String) async throws -> Value,
        keepingIf willResume: (any Error) async -> Bool = { _ in false }
    ) async throws -> Value {
        let folder = try await blocking {
            try (try? ScratchFolder(at: "\(temporary)/\(Self.resumablePrefix)\(job)"))
                ?? ScratchFolder(in: temporary, purpose: "job-\(job)")
        }
        return try await use(folder) { path in
            do {
                return try await body(path)
            } catch {
                if await willResume(error) { folder.keep() }
                throw error
            }
        }
    }

    /// The job that may resume the folder with this name, if any.
    static func resumingJob(of name: String) -> JobID? {
        name.hasPrefix(resumablePrefix) ? JobID(String(name.dropFirst(resumablePrefix.count))) : nil
    }

    /// Removes the folders of processes that were killed, except those that a job will resume.
    func removeAbandonedFolders(willResume: (JobID) async throws -> Bool) async throws {
        let cutoff = Date(timeIntervalSinceNow: -Self.gracePeriod)
        for name in try FileManager.default.contentsOfDirectory(atPath: temporary) {
            if let job = Self.resumingJob(of: name), try await willResume(job) { continue }
            let path = "\(temporary)/\(name)"
            let attributes = try? FileManager.default.attributesOfItem(atPath: path)
            guard attributes?[.type] as? FileAttributeType == .typeDirectory,
                let modified = attributes?[.modificationDate] as? Date, modified <= cutoff
            else { continue }
            try await blocking { if ScratchFolder.isAbandoned(path) { FolderTree.remove(path) } }
        }
    }

    private func use<Value>(_ folder: ScratchFolder, _ body: (String) async throws -> Value) async throws -> Value {
        try await withCleanUp({ try await body(folder.path) }, cleanUp: { try? await blocking { folder.remove() } })
    }
}
