import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// A project's labels and changes to them.
struct LabelController: Controller {
    let tag = APITag.projects
    let store: LabelStore

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/labels", name: "list_labels",
            summary: "List a project's current and retired labels, with how often they are used",
            access: .member(.results, scopes: [.read]),
            response: .json(LabelListJSON.self)
        ) { _, context in
            try await LabelListJSON(
                store.projects.labelUsage(in: context.project), of: store.projects.project(context.project).form)
        }

        Endpoint(
            .post, "projects/:project/label-changes", name: "change_labels",
            summary: "Add, reorder, rename, merge, retire or restore labels, or preview the change",
            access: .member(.curate, scopes: [.manage]),
            body: .json(LabelChangeDraft.self),
            response: .json(LabelChangeJSON.self)
        ) { _, context, draft in
            let question = try await store.projects.project(context.project).votedQuestion(named: draft.question)
            let change = try draft.validated(inTree: question.matching.match == .path)
            let preview = try await store.projects.preview(change, to: draft.question, in: context.project, at: .now)
            guard draft.confirm ?? false else { return LabelChangeJSON(preview, state: .preview) }
            try await store.projects.apply(
                change, to: draft.question, in: context.project, by: context.user.id, at: .now)
            let isDone = try await store.operations.advance(context.project, at: .now)
            return LabelChangeJSON(preview, state: isDone ? .done : .applying)
        }
    }
}
