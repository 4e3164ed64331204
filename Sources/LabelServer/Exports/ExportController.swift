import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import LabelWorker
import ModelClient
import ModelRuntime
import QuorumCore
import ServiceRecords

/// Starts exports, and lists their options.
struct ExportController: Controller {
    let tag = APITag.versions
    let store: LabelStore
    let versions: VersionService
    let aligners: SpeechModels

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/export-options", name: "get_export_options",
            summary: "List the export formats, features and extra columns that suit a project",
            access: .member(.results, scopes: [.read]),
            response: .json(ExportOptionsJSON.self)
        ) { _, context in
            let project = try await store.projects.project(context.project)
            let media = try await store.sources.mediaKinds(in: context.project)
            let history = try await store.models.modelHistory(of: context.project, until: .now)
            return ExportOptionsJSON(
                project, media: media, firstText: try await store.sources.firstText(in: context.project),
                models: history.models.map(\.name),
                aligners: try await aligners.names(in: context.project))
        }

        Endpoint(
            .post, "projects/:project/versions/:version/exports", name: "export_version",
            summary: "Start a job that checks and exports a version",
            access: .member(.curate, scopes: [.manage]),
            body: .json(ExportRequest.self),
            response: .json(JobJSON.self, status: .accepted)
        ) { _, context, request in
            if let name = request.align, try await !aligners.names(in: context.project).contains(name) {
                throw DomainError.invalid("align", LocalWhisper.absence(of: name))
            }
            let (job, version, notes) = try await versions.export(
                context.pathParameter("version"), of: context.project, request, by: context.user)
            var json = try await store.jobs.json(of: job, version: version)
            json.notes = notes.isEmpty ? nil : notes
            return json
        }
    }
}
