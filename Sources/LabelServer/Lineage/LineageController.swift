import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// Traces a project's data to the versions and exports that contain it.
///
/// The responses contain no labels, so unlike a download they do not bar the reader from answering those tasks.
struct LineageController: Controller {
    let tag = APITag.versions
    let store: LabelStore

    private let source = QueryParameter.string("source")
    private let group = QueryParameter.string("group")
    private let annotator = QueryParameter.string("annotator")
    private let example = QueryParameter.string("example")

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/lineage", name: "get_lineage",
            summary: "Find the versions and exports that contain a file, a group, a person's answers or an example",
            access: .member(.results, scopes: [.read]),
            query: [source, group, annotator, example],
            response: .json(LineageJSON.self)
        ) { request, context in
            let subject = try Lineage.Subject(
                source: request[source], group: request[group], annotator: request[annotator],
                example: request[example])
            guard let subject else {
                throw DomainError(.invalid, "Give exactly one of source, group, annotator and example.")
            }
            return try LineageJSON(await store.versions.lineage(of: subject, in: context.project), in: context.project)
        }

        Endpoint(
            .get, "projects/:project/versions/:version/exports", name: "list_exports",
            summary: "List a version's finished exports, including those from the command line",
            access: .member(.results, scopes: [.read]),
            response: .json([FinishedExportJSON].self, under: "exports")
        ) { _, context in
            let version = try await store.versions.version(named: context.pathParameter("version"), of: context.project)
            return try await store.versions.exports(of: version.id).map { try FinishedExportJSON($0) }
        }
    }
}
