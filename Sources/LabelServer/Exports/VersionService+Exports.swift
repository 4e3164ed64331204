import LabelStore
import QuorumCore

extension VersionService {
    /// Queues an export.
    func export(
        _ version: String, of project: ProjectID, _ draft: ExportRequest, by user: User
    ) async throws -> (Job, DatasetVersion) {
        var request = try await draft.validated(for: store.project(project).kind, parseGate: parseGate)
        let version = try await self.version(version, of: project)
        try await request.resolveModel(for: version, in: store)
        let job = try await store.enqueue(
            .export, project: project, version: version.id, format: request.format,
            exportName: ExportName(request).text, options: request.hasOptions ? request.storedJSON() : nil,
            accepting: request.reason, by: user.id, at: .now)
        onJobQueued()
        return (job, version)
    }

    /// The project's kind of task and the media of its sources, which determine the export options that suit it.
    func content(of project: ProjectID) async throws -> (kind: TaskKind, media: Set<MediaKind>) {
        try await (store.project(project).kind, store.mediaKinds(in: project))
    }
}
