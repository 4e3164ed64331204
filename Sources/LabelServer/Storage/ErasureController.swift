import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore

/// Erasing a file or a speaker's data, on request or by retention rules.
struct ErasureController: Controller {
    let tag = APITag.storage
    let erasures: ErasureService

    private let limit = QueryParameter.limit(max: 200, default: 50)
    private let before = QueryParameter.before

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/erasures", name: "list_erasures",
            summary: "List past erasures, newest first",
            access: .member(.results, scopes: [.read]),
            query: [before, limit],
            response: .json(ErasurePageJSON.self)
        ) { request, context in
            let limit = try request[limit]
            let page = try await erasures.tombstones(of: context.project, before: request[before], limit: limit)
            return ErasurePageJSON(page, names: try await erasures.userNames(), isFull: page.count == limit)
        }

        Endpoint(
            .post, "projects/:project/erasures", name: "erase_data",
            summary: "Erase a file or all of a speaker's data, or preview the erasure",
            access: .member(.people, scopes: [.manage]),
            body: .json(ErasureDraft.self),
            response: .json(ErasureJSON.self)
        ) { _, context, draft in
            ErasureJSON(try await erasures.erase(draft, in: context.project, by: context.user))
        }

        Endpoint(
            .get, "projects/:project/storage/retention", name: "list_expired_sources",
            summary: "List the files that the retention rules will erase next",
            access: .member(.results, scopes: [.read]),
            response: .json([ExpiredSourceJSON].self, under: "expired")
        ) { _, context in
            try await erasures.expiredSources(in: context.project).map(ExpiredSourceJSON.init)
        }
    }
}
