import HTTPTypes
import Hummingbird
import QuorumCore
import ServiceRecords

/// What a project's models cost and save, and what people would have said in their place.
struct ModelReportController: Controller {
    let tag = APITag.models
    let service: ModelReportService

    private let extent = QueryParameter.choice("extent", of: QualityController.Extent.self)
    private let model = QueryParameter.string("model")
    private let question = QueryParameter.string("question")
    private let slice = QueryParameter.string("slice")
    private let sharedWith = QueryParameter.string("shared_with")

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

        Endpoint(
            .get, "projects/:project/model/figures", name: "get_model_figures",
            summary: "Get a judge's pass rate, mean rating or win rate, corrected by the random sample",
            access: .member(.results, scopes: [.read]),
            query: [model, question, slice, sharedWith],
            response: .json(QuestionFiguresJSON.self)
        ) { request, context in
            try await service.figures.figures(
                of: request[model].flatMap(Self.name), question: request[question].flatMap(Self.name),
                slicedBy: request[slice].flatMap(Self.name), sharedWith: request[sharedWith].flatMap(Self.name),
                in: context.project)
        }
    }

    /// An empty parameter counts as absent.
    private static func name(_ text: String) -> String? { text.isEmpty ? nil : text }
}
