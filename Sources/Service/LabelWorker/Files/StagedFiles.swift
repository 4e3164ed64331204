import Foundation
import LabelServices
package import QuorumCore
package import ServiceRecords

/// Keeps a previewed table for a while, so that importing it needs no second upload.
///
/// This is only a cache: a client that finds its file gone, as on another server, sends it again. A user has at most
/// one file per project, which bounds the disk space.
package struct StagedFiles: Sendable {
    /// Who may use a file, and where.
    package struct Owner: Sendable {
        package let project: ProjectID
        package let user: UserID

        package init(project: ProjectID, user: UserID) {
            self.project = project
            self.user = user
        }

        fileprivate var prefix: String { "\(StagedFiles.prefix)\(project)-\(user)-" }
    }

    private static let prefix = "staged-"
    private static let lifetime: TimeInterval = 3600

    package let data: DataDirectory

    package init(data: DataDirectory) { self.data = data }

    /// Moves a file here in place of the owner's previous one, and returns its ID.
    package func keep(_ path: String, for owner: Owner) async throws -> String {
        let id = Secret().text
        try await blocking {
            for previous in try paths(withPrefix: owner.prefix) { unlink(previous) }
            try FileManager.default.moveItem(atPath: path, toPath: self.path(of: id, owner))
        }
        return id
    }

    /// Makes a file available at `destination`, where it stays even if it expires or is replaced meanwhile.
    ///
    /// - Throws: `DomainError` if the owner has no such file.
    package func link(_ id: String, of owner: Owner, to destination: String) async throws {
        let source = path(of: id, owner)
        try await blocking {
            do {
                try FileManager.default.linkItem(atPath: source, toPath: destination)
            } catch  where !FileManager.default.fileExists(atPath: source) {
                throw DomainError.notFound("The previewed file is no longer on the server; send it again.")
            }
        }
    }

    package func remove(_ id: String, of owner: Owner) async throws {
        _ = try await blocking { unlink(path(of: id, owner)) }
    }

    /// Removes the files that have expired, or that are older than an erasure and may hold what it erased.
    func removeOutdated(lastErasure: (ProjectID) async throws -> Timestamp?) async throws {
        let expiry = Date(timeIntervalSinceNow: -Self.lifetime)
        for path in try await blocking({ try paths(withPrefix: Self.prefix) }) {
            let owner = path.dropFirst("\(data.temporary)/\(Self.prefix)".count)
            var cutoff = expiry
            if let project = ProjectID(String(owner.prefix { $0 != "-" })), let time = try await lastErasure(project) {
                cutoff = max(expiry, Date(timeIntervalSince1970: Double(time.milliseconds + 1) / 1000))
            }
            try await blocking { [cutoff] in
                let modified = (try? FileManager.default.attributesOfItem(atPath: path))?[.modificationDate] as? Date
                if let modified, modified <= cutoff { unlink(path) }
            }
        }
    }

    /// The ID comes from the client, so only its hash is safe in a path.
    private func path(of id: String, _ owner: Owner) -> String { "\(data.temporary)/\(owner.prefix)\(Secret(id).hash)" }

    private func paths(withPrefix prefix: String) throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: data.temporary)
            .filter { $0.hasPrefix(prefix) }.map { "\(data.temporary)/\($0)" }
    }
}
