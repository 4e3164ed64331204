import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// Projects and their progress.
struct ProjectController: Controller {
    private enum State: String, CaseIterable, Sendable { case active, archived }

    let tag = APITag.projects
    let store: LabelStore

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
            let archivalTimes = try await store.projects.archivalTimes()
            var projects: [MemberProjectJSON] = []
            for (project, role) in try await store.projects(visibleTo: context.principal) {
                let archivedAt = archivalTimes[project.id]
                guard (archivedAt != nil) == listsArchived else { continue }
                projects.append(try await MemberProjectJSON(project, in: store, role: role, archivedAt: archivedAt))
            }
            return projects
        }

        Endpoint(
            .post, "projects", name: "create_project",
            summary: "Create a project",
            access: .admin(scopes: [.manage]),
            body: .json(ProjectDraft.self),
            response: .json(MemberProjectJSON.self, status: .created)
        ) { _, context, draft in
            let project = try await store.projects.createProject(draft.validated(), by: context.user.id, at: .now)
            return try await MemberProjectJSON(project, in: store, role: .owner)
        }

        Endpoint(
            .post, "forms", name: "read_form",
            summary: "Read a form from JSON, YAML, Label Studio's XML or Argilla's settings, and store nothing",
            access: .user(scopes: [.manage]),
            body: .json(FormSource.self),
            response: .json(FormFileJSON.self)
        ) { _, _, source in
            try await blocking { try FormFileJSON(reading: source) }
        }

        Endpoint(
            .get, "projects/:project", name: "get_project",
            summary: "Get a project",
            access: .member(.see, scopes: [.read, .annotate]),
            response: .jsonWithETag(MemberProjectJSON.self)
        ) { _, context in
            let project = try await store.projects.project(context.project)
            let archivedAt = context.principal.authorization.archivedAt
            return try await tagged(project, role: context.role, archivedAt: archivedAt)
        }

        Endpoint(
            .patch, "projects/:project", name: "update_project",
            summary: "Update a project's settings",
            access: .member(.curate, scopes: [.manage]),
            headers: [.ifMatch],
            body: .mergePatch(of: ProjectDraft.self, except: ["kind"]),
            response: .jsonWithETag(MemberProjectJSON.self)
        ) { request, context, patch in
            let current = try await store.projects.project(context.project)
            let wording = try await store.projects.wording(of: current.id)
            try current.etag(with: wording).checkIfMatch(in: request)
            let edit = try ProjectEdit(of: current, wording: wording, by: patch)
            return try await tagged(apply(edit, to: current, by: context.principal), role: context.role)
        }

        Endpoint(
            .get, "projects/:project/counts", name: "get_counts",
            summary: "Count a project's tasks, sources, versions, members and open flags",
            access: .member(.results, scopes: [.read]),
            response: .json(CountsJSON.self)
        ) { _, context in
            CountsJSON(try await store.statistics.totals(of: context.project))
        }

        Endpoint(
            .get, "projects/:project/progress", name: "get_progress",
            summary: "Get a project's labeling progress",
            access: .member(.see, scopes: [.read, .annotate]),
            response: .json(ProgressJSON.self)
        ) { _, context in
            // Annotators could infer other annotators' answers by watching the project's counts.
            guard context.role.may(.results) else {
                return try await ProgressJSON(
                    mine: store.statistics.annotationCount(in: context.project, by: context.user.id))
            }
            return try await ProgressJSON(store.statistics.progress(of: context.project), for: context.user)
        }
    }

    private func tagged(
        _ project: Project, role: ProjectRole, archivedAt: Timestamp? = nil
    ) async throws -> (MemberProjectJSON, EntityTag) {
        let wording = try await store.projects.wording(of: project.id)
        let json = MemberProjectJSON(project, wording: wording, role: role, archivedAt: archivedAt)
        return (json, try project.etag(with: wording))
    }

    /// Replaces a project's settings, unless they have changed since `current` was read.
    private func apply(_ edit: ProjectEdit, to current: Project, by manager: Principal) async throws -> Project {
        do {
            return try await store.projects.editProject(
                from: current, to: edit.after, wording: edit.wording, detail: edit.auditDetail, by: manager.user.id,
                at: .now)
        } catch {
            guard error.code == .conflict, error.field != "labels" else { throw error }
            let visibleNames = try await store.projects(visibleTo: manager).map(\.0.name)
            // Do not reveal that the name belongs to a project that the caller cannot see.
            guard visibleNames.contains(edit.after.name) else {
                throw DomainError.invalid("name", "The project cannot have this name; choose another one.")
            }
            throw error
        }
    }
}

extension LabelStore {
    /// The caller's projects with their role in each. Admins are owners of all projects.
    func projects(visibleTo caller: Principal) async throws -> [(Project, role: ProjectRole)] {
        let all = try await projects.all().filter { caller.tokenProject == nil || $0.id == caller.tokenProject }
        if caller.user.role == .admin { return all.map { ($0, .owner) } }
        let roles = try await accounts.memberships(of: caller.user.id)
        return all.compactMap { project in roles[project.id].map { (project, $0) } }
    }
}
