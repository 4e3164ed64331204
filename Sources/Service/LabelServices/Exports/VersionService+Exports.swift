import LabelStore
package import QuorumCore
package import ServiceRecords

extension VersionService {
    /// Queues an export.
    package func export(
        _ version: String, of project: ProjectID, _ draft: ExportRequest, by user: User
    ) async throws -> (job: Job, version: DatasetVersion, notes: [Message]) {
        var settings = try await store.projects.project(project)
        if draft.keep?.isEmpty == false {
            // Conditions name the labels that the version has, which may have been renamed since.
            settings = try await store.versions.project(of: store.versions.version(named: version, of: project).id)
        }
        var request = try draft.validated(for: settings, parseGate: parseGate)
        let version = try await store.versions.version(named: version, of: project)
        try await request.resolveModel(for: version, in: store)
        let notes = try await draft.notes(for: settings, in: store)
        let job = try await store.jobs.enqueue(
            .export, project: project, version: version.id, format: request.format,
            exportName: ExportName(request).text, options: request.hasOptions ? request.storedJSON() : nil,
            accepting: request.reason, by: user.id, at: .now)
        onJobQueued()
        return (job, version, notes)
    }

    /// Schedules the deletion of an export's files.
    package func deleteExport(_ name: String, ofVersion version: String, in project: ProjectID, by user: User)
        async throws
    {
        let name = try ExportName(parsing: name)
        let version = try await store.versions.version(named: version, of: project)
        try await store.files.deleteExport(named: name.text, of: version, by: user.id, at: .now)
    }
}
