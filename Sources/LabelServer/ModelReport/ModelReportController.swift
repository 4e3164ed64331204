import HTTPTypes
import Hummingbird
import QuorumCore

/// What a project's models cost and save.
struct ModelReportController: Controller {
    let tag = APITag.models
    let service: ModelReportService

    private let extent = QueryParameter.choice("extent", of: QualityController.Extent.self)

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/model/report", name: "get_model_report",
            summary: "Get each model's accuracy, the time that it saves and a threshold for accepting",
            access: .member(.results, scopes: [.read]),
            query: [extent],
            response: .json(ModelReportJSON.self)
        ) { request, context in
            try await service.report(of: context.project, allowsSample: request[extent] == .sample)
        }
    }
}
