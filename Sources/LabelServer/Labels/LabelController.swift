import HTTPTypes
import Hummingbird
import LabelStore
import QuorumCore

/// A project's labels and changes to them.
struct LabelController: Controller {
    let tag = APITag.projects
    let labels: LabelService

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/labels", name: "list_labels",
            summary: "List a project's current and retired labels, with how often they are used",
            access: .member(.results, scopes: [.read]),
            response: .json(LabelListJSON.self)
        ) { _, context in
            LabelListJSON(try await labels.usage(in: context.project))
        }

        Endpoint(
            .post, "projects/:project/label-changes", name: "change_labels",
            summary: "Add, reorder, rename, merge, retire or restore labels, or preview the change",
            access: .member(.curate, scopes: [.manage]),
            body: .json(LabelChangeDraft.self),
            response: .json(LabelChangeJSON.self)
        ) { _, context, draft in
            let (preview, progress) = try await labels.change(draft, in: context.project, by: context.user)
            return LabelChangeJSON(preview, state: progress)
        }
    }
}
