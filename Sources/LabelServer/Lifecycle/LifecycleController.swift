import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// Archiving, deleting, restoring and copying projects.
struct LifecycleController: Controller {
    let tag = APITag.projects
    let store: LabelStore
    let onJobQueued: @Sendable () -> Void

    var endpoints: [Endpoint] {
        Endpoint(
            .put, "projects/:project/archival", name: "set_archived",
            summary: "Archive a project, which makes it read-only, or unarchive it",
            access: .member(.curate, scopes: [.manage]),
            body: .json(ArchivalDraft.self),
            response: .json(MemberProjectJSON.self)
        ) { _, context, draft in
            var archivedAt: Timestamp?
            if draft.archived {
                archivedAt = try await store.projects.archive(context.project, by: context.user.id, at: .now)
            } else {
                try await store.projects.unarchive(context.project, by: context.user.id, at: .now)
                onJobQueued()
            }
            let project = try await store.projects.project(context.project)
            return try await MemberProjectJSON(project, in: store, role: context.role, archivedAt: archivedAt)
        }

        Endpoint(
            .post, "projects/:project/copies", name: "copy_project",
            summary: "Create a project with the settings of another, and optionally its members and data",
            access: .admin(scopes: [.manage]),
            body: .json(CopyDraft.self),
            response: .json(MemberProjectJSON.self, status: .created)
        ) { _, context, draft in
            let copy = try await store.projects.copyProject(
                context.id("project"), as: ProjectDraft.validName(draft.name), with: draft.options, by: context.user.id,
                at: .now)
            if draft.options.contains(.data) {
                onJobQueued()
                // The tasks of a large project keep arriving after the response.
                try await store.operations.advance(copy.id, at: .now)
            }
            return try await MemberProjectJSON(copy, in: store, role: .owner)
        }

        Endpoint(
            .post, "projects/:project/deletion", name: "delete_project",
            summary: "Delete a project that you own; it can be restored for 30 days",
            access: .member(.people, scopes: [.manage]),
            body: .json(NameConfirmation.self),
            response: .json(DeletedProjectJSON.self)
        ) { _, context, confirmation in
            guard context.role == .owner else {
                throw DomainError.forbidden("Only an owner may delete a project; ask one.")
            }
            try await confirmation.check(against: store.projects.project(context.project).name)
            return try await DeletedProjectJSON(
                store.erasure.deleteProject(context.project, by: context.user.id, at: .now))
        }

        Endpoint(
            .get, "deleted-projects", name: "list_deleted_projects",
            summary: "List the deleted projects that you can restore",
            access: .user(scopes: [.read]),
            response: .json([DeletedProjectJSON].self, under: "projects")
        ) { _, context in
            try await deletedProjects(of: context.principal).map(DeletedProjectJSON.init)
        }

        Endpoint(
            .post, "deleted-projects/:project/restoration", name: "restore_project",
            summary: "Restore a deleted project",
            access: .user(scopes: [.manage]),
            body: .json(RestorationDraft.self),
            response: .json(MemberProjectJSON.self)
        ) { _, context, draft in
            let id = try await deletedProject(context).id
            let project = try await store.erasure.restoreProject(
                id, as: draft.name.map(ProjectDraft.validName), by: context.user.id, at: .now)
            onJobQueued()
            let archivedAt = try await store.projects.archivalTime(of: id)
            return try await MemberProjectJSON(project, in: store, role: .owner, archivedAt: archivedAt)
        }

        Endpoint(
            .post, "deleted-projects/:project/purge", name: "purge_project",
            summary: "Erase a deleted project for good, without waiting 30 days",
            access: .user(scopes: [.manage]),
            body: .json(NameConfirmation.self),
            response: .noContent
        ) { _, context, confirmation in
            let project = try await deletedProject(context)
            try confirmation.check(against: project.name)
            try await store.erasure.beginPurge(of: project.id, by: context.user.id, at: .now)
        }
    }

    /// The deleted projects that the caller owned. A token that is restricted to one project sees none.
    private func deletedProjects(of principal: Principal) async throws -> [DeletedProject] {
        guard principal.tokenProject == nil else { return [] }
        let projects = try await store.erasure.deletedProjects()
        if principal.user.role == .admin { return projects }
        let roles = try await store.accounts.memberships(of: principal.user.id)
        return projects.filter { roles[$0.id] == .owner }
    }

    private func deletedProject(_ context: UserContext) async throws -> DeletedProject {
        let id: ProjectID = try context.id("project")
        guard let project = try await deletedProjects(of: context.principal).first(where: { $0.id == id }) else {
            throw DomainError.notFound("There is no deleted project \(id).")
        }
        return project
    }
}

private struct ArchivalDraft: Decodable, Sendable {
    /// True archives the project, and false makes it active again.
    let archived: Bool
}

private struct CopyDraft: Decodable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["name": .nonEmptyString]

    /// The name of the copy.
    let name: String
    /// Whether the members get the same roles in the copy. The default is false.
    let members: Bool?
    /// Whether the files and items become tasks of the copy, without answers. The default is false.
    let data: Bool?

    var options: CopyOptions { CopyOptions().union(members == true ? .members : []).union(data == true ? .data : []) }
}

private struct NameConfirmation: Decodable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["name": .nonEmptyString]

    /// The project's name.
    let name: String

    func check(against expected: String) throws {
        guard FieldRules.normalised(name) == expected else {
            throw DomainError.invalid("name", "This is not the project's name; enter \"\(expected)\" to confirm.")
        }
    }
}

private struct RestorationDraft: Decodable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["name": .nonEmptyString]

    /// A new name, in case another project has taken the old one.
    let name: String?
}

private struct DeletedProjectJSON: Codable, Sendable {
    let id: ProjectID
    /// The project's name.
    let name: String
    /// When it was deleted.
    let deletedAt: DateTime
    /// When it will be erased for good.
    let restorableUntil: DateTime

    init(_ project: DeletedProject) {
        id = project.id
        name = project.name
        deletedAt = project.deletedAt.dateTime
        restorableUntil = project.restorableUntil.dateTime
    }
}
