import HTTPTypes
import Hummingbird
import QuorumCore
import ServiceRecords

/// Label quality statistics.
struct QualityController: Controller {
    enum Extent: String, CaseIterable, Sendable { case all, sample }

    let tag = APITag.quality
    let service: QualityService

    private let extent = QueryParameter.choice("extent", of: Extent.self)

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/quality", name: "get_quality",
            summary: "Get inter-annotator agreement, and annotator and model accuracy",
            access: .member(.results, scopes: [.read]),
            query: [extent],
            response: .json(QualityJSON.self)
        ) { request, context in
            try await service.quality(of: context.project, allowsSample: request[extent] == .sample)
        }
    }
}
