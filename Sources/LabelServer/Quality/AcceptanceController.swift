import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// Accepting model predictions as labels.
struct AcceptanceController: Controller {
    let tag = APITag.quality
    let store: LabelStore

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/acceptances", name: "list_acceptances",
            summary: "List batches of accepted predictions",
            access: .member(.results, scopes: [.read]),
            response: .json([AcceptanceJSON].self, under: "acceptances")
        ) { _, context in
            try await store.models.acceptances(in: context.project).map(AcceptanceJSON.init)
        }

        Endpoint(
            .post, "projects/:project/acceptances", name: "accept_predictions",
            summary: "Accept a model's confident predictions as labels",
            access: .member(.curate, scopes: [.manage]),
            body: .json(AcceptanceDraft.self),
            response: .json(AcceptanceJSON.self, status: .created)
        ) { _, context, draft in
            try await AcceptanceJSON(
                store.models.accept(draft.validated(), in: context.project, by: context.user.id, at: .now))
        }

        Endpoint(
            .delete, "projects/:project/acceptances/:acceptance", name: "undo_acceptance",
            summary: "Undo a batch of accepted predictions",
            access: .member(.curate, scopes: [.manage]),
            response: .json(AcceptanceJSON.self)
        ) { _, context in
            try await AcceptanceJSON(
                store.models.undoAcceptance(
                    context.id("acceptance"), in: context.project, by: context.user.id, at: .now))
        }
    }
}
