package import LabelStore
package import QuorumCore

/// Tags, diffs and lineage for the command line, with the API's permissions and JSON.
package struct OperatorVersions: Sendable {
    private let store: LabelStore

    package init(store: LabelStore) {
        self.store = store
    }

    /// Tags a version. With `moving`, the tag is taken from any other version that has it.
    ///
    /// - Parameter actor: The account recorded in the audit log. It must have permission to freeze.
    package func addTag(_ tag: String, to version: DatasetVersion, moving: Bool, by actor: String) async throws {
        let (user, _) = try await store.actor(named: actor, requiring: .curate, in: version.project)
        try await store.versions.addTag(tag, to: version, moving: moving, by: user.id, at: .now)
    }

    /// - Returns: The version that had the tag.
    package func removeTag(_ tag: String, in project: ProjectID, by actor: String) async throws -> DatasetVersion {
        let (user, _) = try await store.actor(named: actor, requiring: .curate, in: project)
        return try await store.versions.removeTag(tag, in: project, by: user.id, at: .now)
    }

    package static func show(_ diff: VersionDiff) throws -> OperatorResponse {
        try OperatorResponse(VersionDiffJSON(diff))
    }

    package static func show(_ export: FinishedExport) throws -> OperatorResponse {
        try OperatorResponse(FinishedExportJSON(export))
    }

    package static func show(_ lineage: Lineage, in project: ProjectID) throws -> OperatorResponse {
        try OperatorResponse(LineageJSON(lineage, in: project))
    }
}
