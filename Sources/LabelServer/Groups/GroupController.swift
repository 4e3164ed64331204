import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// Groups of similar tasks, which an expert can label together.
struct GroupController: Controller {
    let tag = APITag.groups
    let store: LabelStore
    let search: GroupSearch

    private let limit = QueryParameter.limit(max: 100, default: 20)
    private let state = QueryParameter.choice("state", of: TaskGroup.State.self).ignoringEmptyValue
    private let afterGroup = QueryParameter.after(TaskGroupID.self, noun: "group")
    private let afterTask = QueryParameter.after(TaskID.self, noun: "task")

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/groups", name: "list_groups",
            summary: "List groups of similar tasks",
            access: .member(.adjudicate, scopes: [.read, .annotate]),
            query: [afterGroup, limit, state],
            response: .json(GroupPageJSON.self)
        ) { request, context in
            let (state, after, limit) = try (request[state], request[afterGroup], request[limit])
            let page = try await store.review.groups(
                in: context.project, state: state, after: after, limit: limit, for: context.user.viewer)
            let project = try await store.projects.project(context.project)
            return try await GroupPageJSON(page, of: project, limit: limit, names: store.accounts.userNames())
        }

        Endpoint(
            .post, "projects/:project/groups", name: "propose_groups",
            summary: "Find similar tasks and propose them as groups",
            access: .member(.adjudicate, scopes: [.annotate]),
            body: .json(GroupSearchDraft.self),
            response: .json(GroupSearchJSON.self, status: .created)
        ) { _, context, draft in
            try await search.propose(in: context.project, draft, by: context.user)
        }

        Endpoint(
            .get, "projects/:project/groups/:group", name: "get_group",
            summary: "Get a group and its tasks",
            access: .member(.adjudicate, scopes: [.read, .annotate]),
            query: [afterTask, limit],
            response: .json(GroupDetailJSON.self)
        ) { request, context in
            let (id, after, limit): (TaskGroupID, _, _) = try (context.id("group"), request[afterTask], request[limit])
            let (group, tasks) = try await store.review.group(
                id, in: context.project, after: after, limit: limit, for: context.user.viewer)
            let project = try await store.projects.project(context.project)
            return try await GroupDetailJSON(group, tasks, of: project, limit: limit, names: store.accounts.userNames())
        }

        Endpoint(
            .post, "projects/:project/groups/:group/acts", name: "apply_group_action",
            summary: "Confirm, edit, dissolve or label a group",
            access: .member(.adjudicate, scopes: [.annotate]),
            body: .json(GroupActionDraft.self),
            response: .json(GroupOutcomeJSON.self, status: .created)
        ) { _, context, draft in
            let outcome = try await store.review.applyGroupAction(
                to: context.id("group"), in: context.project, by: context.user.id, draft.validated(), at: .now)
            return GroupOutcomeJSON(outcome, names: try await store.accounts.userNames())
        }

        Endpoint(
            .get, "projects/:project/group-acts", name: "list_group_actions",
            summary: "List recent actions on groups",
            access: .member(.adjudicate, scopes: [.read, .annotate]),
            query: [limit],
            response: .json([GroupActionJSON].self, under: "acts")
        ) { request, context in
            let history = try await store.review.groupActions(
                in: context.project, for: context.user.viewer, limit: request[limit])
            let names = try await store.accounts.userNames()
            let undoable = try await store.review.undoable(history)
            return history.map { GroupActionJSON($0, names: names, canUndo: undoable.contains($0.id)) }
        }

        Endpoint(
            .delete, "projects/:project/group-acts/:act", name: "undo_group_action",
            summary: "Undo an action on a group",
            access: .member(.adjudicate, scopes: [.annotate]),
            response: .json(GroupOutcomeJSON.self)
        ) { _, context in
            let outcome = try await store.review.undoGroupAction(
                context.id("act"), in: context.project, by: context.user.id, at: .now)
            return GroupOutcomeJSON(outcome, names: try await store.accounts.userNames())
        }
    }
}
