import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore

/// Projects and their progress.
struct ProjectController: Controller {
    private enum State: String, CaseIterable, Sendable { case active, archived }

    let tag = APITag.projects
    let projects: ProjectService

    private let state = QueryParameter.choice("state", of: State.self)

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects", name: "list_projects",
            summary: "List your active projects, or the archived ones",
            access: .user(scopes: [.read]),
            query: [state],
            response: .json([MemberProjectJSON].self, under: "projects")
        ) { request, context in
            let listsArchived = try request[state] == .archived
            let archivalTimes = try await projects.archivalTimes()
            return try await projects.projects(of: context.user, tokenProject: context.principal.tokenProject)
                .filter { project, _ in (archivalTimes[project.id] != nil) == listsArchived }
                .map { project, role in MemberProjectJSON(project, role: role, archivedAt: archivalTimes[project.id]) }
        }

        Endpoint(
            .post, "projects", name: "create_project",
            summary: "Create a project",
            access: .admin(scopes: [.manage]),
            body: .json(ProjectDraft.self),
            response: .json(MemberProjectJSON.self, status: .created)
        ) { _, context, draft in
            MemberProjectJSON(try await projects.create(draft, by: context.user), role: .owner)
        }

        Endpoint(
            .get, "projects/:project", name: "get_project",
            summary: "Get a project",
            access: .member(.see, scopes: [.read, .annotate]),
            response: .jsonWithETag(MemberProjectJSON.self)
        ) { _, context in
            let project = try await projects.project(context.project)
            let archivedAt = context.principal.authorization.archivedAt
            return (MemberProjectJSON(project, role: context.role, archivedAt: archivedAt), try project.etag)
        }

        Endpoint(
            .patch, "projects/:project", name: "update_project",
            summary: "Update a project's settings",
            access: .member(.curate, scopes: [.manage]),
            headers: [.ifMatch],
            body: .mergePatch(of: ProjectDraft.self, except: ["kind"]),
            response: .jsonWithETag(MemberProjectJSON.self)
        ) { request, context, patch in
            let current = try await projects.project(context.project)
            try current.etag.checkIfMatch(in: request)
            let edit = try ProjectEdit(of: current, by: patch)
            let project = try await projects.update(
                current, to: edit.after, auditDetail: edit.auditDetail, by: context.user,
                tokenProject: context.principal.tokenProject)
            return (MemberProjectJSON(project, role: context.role), try project.etag)
        }

        Endpoint(
            .get, "projects/:project/counts", name: "get_counts",
            summary: "Count a project's tasks, sources, versions, members and open flags",
            access: .member(.results, scopes: [.read]),
            response: .json(CountsJSON.self)
        ) { _, context in
            CountsJSON(try await projects.totals(of: context.project))
        }

        Endpoint(
            .get, "projects/:project/progress", name: "get_progress",
            summary: "Get a project's labeling progress",
            access: .member(.see, scopes: [.read, .annotate]),
            response: .json(ProgressJSON.self)
        ) { _, context in
            switch try await projects.progress(of: context.project, for: context.user, as: context.role) {
            case .ownAnswers(let count): ProgressJSON(mine: count)
            case .project(let progress): ProgressJSON(progress, for: context.user)
            }
        }
    }
}
