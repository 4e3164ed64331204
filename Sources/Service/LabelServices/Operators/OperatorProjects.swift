package import LabelStore
package import QuorumCore
package import ServiceRecords

/// Project and version administration for the command line, with the same validation as the API.
package struct OperatorProjects: Sendable {
    private let store: LabelStore

    package init(store: LabelStore) { self.store = store }

    /// - Parameters:
    ///   - source: The text of a `ProjectFile`.
    ///   - overrides: Settings that replace the file's.
    ///   - owner: The owner's account name. As in the API, it must be an admin.
    /// - Throws: `ServerError` if a field is invalid or the owner is not an admin.
    package func create(
        from source: String, overrides: [String: String], defaultName: String?, ownedBy owner: String
    ) async throws -> (project: Project, dropped: [Message]) {
        try await asOperator {
            let file = try ProjectFile(source)
            let draft = try file.draft(overrides: overrides, defaultName: defaultName)
            let owner = try await store.actor(named: owner)
            guard owner.role == .admin else {
                throw ServerError(.refused, "\"\(owner.name)\" may not create projects; name an admin.")
            }
            return (try await store.projects.createProject(draft.validated(), by: owner.id, at: .now), file.dropped)
        }
    }

    /// - Parameters:
    ///   - ratios: The split proportions, or nil for the default.
    ///   - actor: The account recorded in the audit log. It must have permission to freeze.
    package func freeze(
        _ project: ProjectID, ratios: (train: Double, validation: Double, test: Double)?, seed: UInt64,
        includesGold: Bool, keepsSplits: Bool, tiesRewordings: Bool, judge: String?,
        findTies: @escaping TextTies.Search,
        by actor: String
    ) async throws -> (version: DatasetVersion, notes: [Message]) {
        try await asOperator {
            let splitRatios = ratios.map {
                VersionDraft.Ratios(train: $0.train, validation: $0.validation, test: $0.test)
            }
            let draft = VersionDraft(
                ratios: splitRatios, seed: Seed(seed), includeGold: includesGold, keepSplits: keepsSplits,
                tieRewordings: tiesRewordings, judge: judge)
            let (user, _) = try await store.actor(named: actor, requiring: .curate, in: project)
            let versions = VersionService(store: store, onJobQueued: {}, findTies: findTies)
            let frozen = try await versions.freeze(project, draft, by: user)
            return (
                frozen.version,
                try await versions.notes(
                    on: frozen, frozenBy: draft, option: "--keep-splits")
            )
        }
    }
}
