import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import LabelWorker
import QuorumCore

/// Erasing a file or a speaker's data, on request or by retention rules.
struct ErasureController: Controller {
    let tag = APITag.storage
    let store: LabelStore
    let fileSweep: ErasedFileSweep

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
            let page = try await store.erasure.tombstones(of: context.project, before: request[before], limit: limit)
            return ErasurePageJSON(page, limit: limit, names: try await store.accounts.userNames())
        }

        Endpoint(
            .post, "projects/:project/erasures", name: "erase_data",
            summary: "Erase a file or all of a speaker's data, or preview the erasure",
            access: .member(.people, scopes: [.manage]),
            body: .json(ErasureDraft.self),
            response: .json(ErasureJSON.self)
        ) { _, context, draft in
            let subject = try draft.subject()
            guard draft.confirm ?? false else {
                return ErasureJSON(try await store.erasure.previewErasure(of: subject, in: context.project))
            }
            let erasure = try await store.erasure.erase(subject, in: context.project, by: context.user.id, at: .now)
            try await fileSweep.run()
            // The first step empties the write-ahead log. Maintenance takes the others, and reports any failure.
            try? await store.erasure.scrub(maxSteps: 1)
            return ErasureJSON(erasure)
        }

        Endpoint(
            .get, "projects/:project/storage/retention", name: "list_expired_sources",
            summary: "List the files that the retention rules will erase next",
            access: .member(.results, scopes: [.read]),
            response: .json([ExpiredSourceJSON].self, under: "expired")
        ) { _, context in
            try await store.erasure.expiredSources(of: context.project, at: .now).map(ExpiredSourceJSON.init)
        }
    }
}
