import Exporter
package import LabelStore
import MediaStorage
import QuorumCore
package import ServiceRecords

/// Frozen dataset versions, and the jobs that measure and export them.
///
/// Reports and exports reveal labels. To keep answers independent, looking one up (`reportPrefix`, `exportKey`) bars
/// the reader from answering the version's tasks.
package struct VersionService: Sendable {
    let store: LabelStore
    let onJobQueued: @Sendable () -> Void
    let parseGate: GateRules.Parser?
    let findTies: TextTies.Search?
    let recentPreviews = RecentPreviews()

    package init(
        store: LabelStore, onJobQueued: @escaping @Sendable () -> Void, parseGate: GateRules.Parser? = nil,
        findTies: TextTies.Search?
    ) {
        self.store = store
        self.onJobQueued = onJobQueued
        self.parseGate = parseGate
        self.findTies = findTies
    }

    package func freeze(_ project: ProjectID, _ draft: VersionDraft, by user: User) async throws -> FreezeResult {
        let ratios = try Self.ratios(draft.ratios)
        let filter = try draft.versionFilter()
        let seed = draft.seed?.value ?? 0
        let includesGold = draft.includeGold == true
        let keepsSplits = draft.keepSplits == true
        if draft.tieRewordings == true {
            let preview = try await store.versions.previewSplits(
                project: project, ratios: ratios, seed: seed, includingGold: includesGold, keepingSplits: keepsSplits,
                matching: filter, judge: draft.judge, by: user.id, at: .now)
            try await tieRewordings(in: preview, of: project, by: user)
        }
        return try await store.versions.freeze(
            project: project, ratios: ratios, seed: seed, includingGold: includesGold, keepingSplits: keepsSplits,
            matching: filter, judge: draft.judge, tying: findTies, by: user.id, at: .now)
    }

    package func measure(_ version: String, of project: ProjectID, by user: User) async throws -> (Job, DatasetVersion)
    {
        let version = try await store.versions.version(named: version, of: project)
        let job = try await store.jobs.enqueue(
            .measure, project: project, version: version.id, format: nil, by: user.id, at: .now)
        onJobQueued()
        return (job, version)
    }

    /// Jobs with their versions, newest first.
    package func jobs(
        in project: ProjectID, state: JobState?, before: Int64, limit: Int
    ) async throws -> [(Job, DatasetVersion?)] {
        try await withVersions(store.jobs.all(in: project, state: state, before: before, limit: limit), in: project)
    }

    /// The jobs that describe the current reports and exports, with their versions, newest first.
    package func latestJobs(in project: ProjectID) async throws -> [(Job, DatasetVersion?)] {
        try await withVersions(store.jobs.latestVersionJobs(in: project), in: project)
    }

    private func withVersions(_ jobs: [Job], in project: ProjectID) async throws -> [(Job, DatasetVersion?)] {
        let versions = Dictionary(uniqueKeysWithValues: try await store.versions.all(of: project).map { ($0.id, $0) })
        return jobs.map { job in (job, job.version.flatMap { versions[$0] }) }
    }

    /// Cancels a queued or running job.
    package func cancel(_ job: JobID, of project: ProjectID, by user: User) async throws -> (Job, DatasetVersion?) {
        let cancelled = try await store.jobs.cancelJob(job, in: project, by: user.id, at: .now)
        var version: DatasetVersion?
        if let id = cancelled.version { version = try await store.versions.version(id) }
        return (cancelled, version)
    }

    /// The storage prefix of a version's report, which may not exist yet.
    package func reportPrefix(ofVersion version: String, in project: ProjectID, for reader: User) async throws -> String
    {
        let version = try await store.versions.version(named: version, of: project)
        try await store.review.recordViewing(of: version, by: reader.viewer)
        return MediaKey.report(version.digest)
    }

    /// The storage key of a file in an export, which may not exist yet.
    ///
    /// - Parameter file: The components of its path within the export.
    package func exportKey(
        of file: [String], as name: String, ofVersion version: String, in project: ProjectID, for reader: User
    ) async throws -> String {
        let name = try ExportName(parsing: name)
        let version = try await store.versions.version(named: version, of: project)
        guard file.allSatisfy(\.isSafePathComponent) else {
            throw DomainError.notFound("The export has no such file; see its manifest for the files.")
        }
        // The manifest contains no labels, so reading it is not recorded.
        if file != [Manifest.fileName] { try await store.review.recordViewing(of: version, by: reader.viewer) }
        return ([MediaKey.export(version.digest, format: name.text)] + file).joined(separator: "/")
    }

    static func ratios(_ draft: VersionDraft.Ratios?) throws -> SplitRatios {
        guard let draft else { return .default }
        do {
            return try SplitRatios(train: draft.train, validation: draft.validation, test: draft.test)
        } catch {
            throw DomainError.invalid("ratios", error.explanation)
        }
    }
}
