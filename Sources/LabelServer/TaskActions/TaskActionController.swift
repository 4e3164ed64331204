import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// Discarding, labeling and sending back any number of tasks at once.
struct TaskActionController: Controller {
    let tag = APITag.adjudication
    let store: LabelStore

    private let limit = QueryParameter.limit(max: 50, default: 10)

    var endpoints: [Endpoint] {
        Endpoint(
            .post, "projects/:project/task-actions", name: "act_on_tasks",
            summary:
                "Discard, label or reopen tasks, replace a spelling, ask for more answers, or serve skipped ones again",
            access: .member(.adjudicate, scopes: [.annotate]),
            body: .json(TaskActionDraft.self),
            response: .json(TaskActionJSON.self, status: .created)
        ) { _, context, draft in
            let id = try await store.review.beginTaskAction(
                draft.validated(), in: context.project, by: context.user.id, at: .now)
            return try await advance(id, in: context.project)
        }

        Endpoint(
            .post, "projects/:project/spelling-preview", name: "preview_spelling",
            summary: "Show what replacing a spelling in all transcripts would change",
            access: .member(.adjudicate, scopes: [.annotate]),
            body: .json(SpellingDraft.self),
            response: .json(SpellingPreviewJSON.self)
        ) { _, context, draft in
            try await SpellingPreviewJSON(
                store.review.preview(draft.validated(), in: context.project, for: context.user.viewer))
        }

        Endpoint(
            .get, "projects/:project/task-actions", name: "list_task_actions",
            summary: "List the latest actions on tasks",
            access: .member(.adjudicate, scopes: [.read, .annotate]),
            query: [limit],
            response: .json([TaskActionJSON].self, under: "actions")
        ) { request, context in
            let actions = try await store.review.taskActions(in: context.project, limit: request[limit])
            let names = try await store.accounts.userNames()
            return actions.map { TaskActionJSON($0, names: names) }
        }

        Endpoint(
            .get, "projects/:project/task-actions/:action", name: "get_task_action",
            summary: "Get the progress and result of an action on tasks",
            access: .member(.adjudicate, scopes: [.read, .annotate]),
            response: .json(TaskActionJSON.self)
        ) { _, context in
            try await json(context.id("action"), in: context.project)
        }

        Endpoint(
            .delete, "projects/:project/task-actions/:action", name: "undo_task_action",
            summary: "Undo an action on tasks, and stop it if it is still running",
            access: .member(.adjudicate, scopes: [.annotate]),
            response: .json(TaskActionJSON.self)
        ) { _, context in
            let id: TaskActionID = try context.id("action")
            try await store.review.beginUndo(of: id, in: context.project, by: context.user.id, at: .now)
            return try await advance(id, in: context.project)
        }
    }

    /// Runs the first batches, so that a small action is done when its request is.
    private func advance(_ id: TaskActionID, in project: ProjectID) async throws -> TaskActionJSON {
        try await store.operations.advance(project, at: .now)
        return try await json(id, in: project)
    }

    private func json(_ id: TaskActionID, in project: ProjectID) async throws -> TaskActionJSON {
        try await TaskActionJSON(store.review.taskAction(id, in: project), names: store.accounts.userNames())
    }
}
