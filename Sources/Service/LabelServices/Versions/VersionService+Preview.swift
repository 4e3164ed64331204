package import LabelStore
import QuorumCore
package import ServiceRecords

extension VersionService {
    /// The version that a preview is compared with.
    package struct Baseline: Sendable {
        package let version: DatasetVersion
        package let isExported: Bool
        /// Whether it was split with the ratios, the seed and the use of imported splits that the preview has.
        package let hasSameSettings: Bool
    }

    /// What `freeze` would give, without tying rewordings, and what an export with the conditions in `keep` would hold.
    ///
    /// - Parameter name: The version to compare with. By default it is the latest exported one with the same filter, or
    ///   else the latest one with that filter. Without either, the versions of all tasks are tried likewise.
    package func preview(
        _ project: ProjectID, _ draft: VersionDraft, keeping keep: [String]?, since name: String?, for user: User
    ) async throws -> (preview: VersionPreview, kept: KeptRows?, baseline: Baseline?) {
        let form = try await store.projects.project(project).form
        let conditions = try keep.map { try [KeepCondition](parsing: $0, in: form) }
        let ratios = try Self.ratios(draft.ratios)
        let filter = try draft.versionFilter()
        let (seed, keepsSplits) = (draft.seed?.value ?? 0, draft.keepSplits == true)
        let history = try await store.versions.versionHistory(of: project)
        let exported = try await store.versions.exportedVersions(in: project)
        func latest(withFilter json: String?) -> DatasetVersion? {
            let versions = history.versions().filter { history.filter(of: $0) == json }
            return versions.last { exported.contains($0.id) } ?? versions.last
        }
        let named = try name.map { try history.version(named: $0) }
        let earlier = named ?? latest(withFilter: filter?.json) ?? latest(withFilter: nil)
        let key = try await RecentPreviews.Key(
            draft: draft, form: form, baseline: earlier?.id, versionCount: history.versions(withSnapshots: true).count,
            revision: store.statistics.modelRevision(in: project))
        let preview = try await recentPreviews.preview(of: project, for: key, keeping: keep) {
            try await store.versions.preview(
                project: project, ratios: ratios, seed: seed, includingGold: draft.includeGold == true,
                keepingSplits: keepsSplits, matching: filter, judge: draft.judge, tying: findTies, since: earlier?.id,
                by: user.id, at: .now)
        }
        let baseline = earlier.map {
            Baseline(
                version: $0, isExported: exported.contains($0.id),
                hasSameSettings: $0.ratios == ratios && history.seed(of: $0) == seed
                    && history.keepsSplits($0) == keepsSplits)
        }
        return (preview, conditions.map { KeptRows(of: preview, keeping: $0) }, baseline)
    }
}
