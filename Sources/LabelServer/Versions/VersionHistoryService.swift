import LabelServices
import LabelStore
import QuorumCore

/// Tags and compares frozen versions.
struct VersionHistoryService: Sendable {
    let store: LabelStore

    func history(of project: ProjectID) async throws -> VersionHistory {
        try await store.versions.versionHistory(of: project)
    }

    /// Compares a version with a base version, listing up to `maxExamples` examples of each kind of change.
    ///
    /// - Parameters:
    ///   - baseName: The version to compare with, or nil for the parent.
    ///   - reader: Sees the labels of the listed examples, and so can no longer answer their tasks.
    func diff(
        from baseName: String?, to name: String, in project: ProjectID, maxExamples: Int, for reader: User
    ) async throws -> VersionDiff {
        let history = try await self.history(of: project)
        let version = try history.version(named: name)
        let chosen = try baseName.map { try history.version(named: $0) }
        guard let base = chosen ?? history.parent(of: version) else {
            throw DomainError.invalid("base", "\(version.name) has no parent; name a version to compare it with.")
        }
        let diff = try await store.versions.diff(from: base, to: version, maxExamples: maxExamples, for: reader.viewer)
        return diff
    }

    func addTag(
        _ tag: String, to name: String, in project: ProjectID, moving: Bool, by user: User
    ) async throws -> DatasetVersion {
        let version = try await store.versions.version(named: name, of: project)
        try await store.versions.addTag(tag, to: version, moving: moving, by: user.id, at: .now)
        return version
    }

    func removeTag(_ tag: String, in project: ProjectID, by user: User) async throws {
        try await store.versions.removeTag(tag, in: project, by: user.id, at: .now)
    }
}
