import DurableFiles
import Foundation
import LabelServices
package import QuorumCore

/// The folders of data checks: `checks/OWNER-ID/`, with `check.json`, `files/`, `others/` and `results/`.
package struct DataCheckFolders: Sendable {
    private let root: String

    package init(data: DataDirectory) { root = data.path + "/checks" }

    package func path(of check: DataCheck) -> String { path(check.id, check.owner) }

    /// - Parameter owner: nil for everybody's.
    /// - Returns: The checks, the last changed first.
    package func all(of owner: UserID?) async throws -> [DataCheck] {
        try await blocking {
            (FolderTree.entries(of: root) ?? []).filter { name in owner.map { name.hasPrefix("\($0)-") } ?? true }
                .compactMap { read("\(root)/\($0)") }.sorted { $0.changedAt > $1.changedAt }
        }
    }

    /// - Throws: `DomainError` if the owner has no such check.
    package func check(_ id: DataCheck.ID, of owner: UserID) async throws -> DataCheck {
        guard let check = try await blocking({ read(path(id, owner)) }) else {
            throw DomainError.notFound("This dataset is no longer on the server; drop its files again.")
        }
        return check
    }

    package func create(for owner: UserID, at: Timestamp) async throws -> DataCheck {
        let check = DataCheck(id: DataCheck.ID(.random(in: 1..<1_000_000_000_000)), owner: owner, at: at)
        try await blocking {
            try FileManager.default.createDirectory(
                atPath: path(of: check) + "/files", withIntermediateDirectories: true,
                attributes: [.posixPermissions: 0o700])
        }
        try await save(check)
        return check
    }

    /// Fails if the check has been removed.
    package func save(_ check: DataCheck) async throws {
        try await blocking {
            try JSONEncoder().encode(check).write(to: URL(filePath: path(of: check) + "/check.json"), options: .atomic)
        }
    }

    package func remove(_ check: DataCheck) async throws {
        try await blocking { FolderTree.remove(path(of: check)) }
    }

    /// Removes the folders that a crash left without their `check.json`.
    func removeIncomplete() async throws {
        let cutoff = Date(timeIntervalSinceNow: -60)
        try await blocking {
            for folder in (FolderTree.entries(of: root) ?? []).map({ "\(root)/\($0)" })
            where !FileManager.default.fileExists(atPath: folder + "/check.json") {
                let modified = (try? FileManager.default.attributesOfItem(atPath: folder))?[.modificationDate] as? Date
                if let modified, modified <= cutoff { FolderTree.remove(folder) }
            }
        }
    }

    private func path(_ id: DataCheck.ID, _ owner: UserID) -> String { "\(root)/\(owner)-\(id)" }

    private func read(_ folder: String) -> DataCheck? {
        try? JSONDecoder().decode(DataCheck.self, from: Data(contentsOf: URL(filePath: folder + "/check.json")))
    }
}
