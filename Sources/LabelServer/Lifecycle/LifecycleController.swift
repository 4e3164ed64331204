import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore

/// Archiving, deleting, restoring and copying projects.
struct LifecycleController: Controller {
    let tag = APITag.projects
    let lifecycle: LifecycleService

    var endpoints: [Endpoint] {
        Endpoint(
            .put, "projects/:project/archival", name: "set_archived",
            summary: "Archive a project, which makes it read-only, or unarchive it",
            access: .member(.curate, scopes: [.manage]),
            body: .json(ArchivalDraft.self),
            response: .json(MemberProjectJSON.self)
        ) { _, context, draft in
            let (project, archivedAt) = try await lifecycle.setArchived(
                draft.archived, context.project, by: context.user)
            return MemberProjectJSON(project, role: context.role, archivedAt: archivedAt)
        }

        Endpoint(
            .post, "projects/:project/copies", name: "copy_project",
            summary: "Create a project with the settings of another, and optionally its members and data",
            access: .admin(scopes: [.manage]),
            body: .json(CopyDraft.self),
            response: .json(MemberProjectJSON.self, status: .created)
        ) { _, context, draft in
            let copy = try await lifecycle.copy(
                context.id("project"), as: draft.name, with: draft.options, by: context.user)
            return MemberProjectJSON(copy, role: .owner)
        }

        Endpoint(
            .post, "projects/:project/deletion", name: "delete_project",
            summary: "Delete a project that you own; it can be restored for 30 days",
            access: .member(.people, scopes: [.manage]),
            body: .json(NameConfirmation.self),
            response: .json(DeletedProjectJSON.self)
        ) { _, context, confirmation in
            DeletedProjectJSON(
                try await lifecycle.delete(
                    context.project, named: confirmation.name, by: context.user, as: context.role))
        }

        Endpoint(
            .get, "deleted-projects", name: "list_deleted_projects",
            summary: "List the deleted projects that you can restore",
            access: .user(scopes: [.read]),
            response: .json([DeletedProjectJSON].self, under: "projects")
        ) { _, context in
            try await lifecycle.deletedProjects(of: context.principal).map(DeletedProjectJSON.init)
        }

        Endpoint(
            .post, "deleted-projects/:project/restoration", name: "restore_project",
            summary: "Restore a deleted project",
            access: .user(scopes: [.manage]),
            body: .json(RestorationDraft.self),
            response: .json(MemberProjectJSON.self)
        ) { _, context, draft in
            let (project, archivedAt) = try await lifecycle.restore(
                context.id("project"), as: draft.name, by: context.principal)
            return MemberProjectJSON(project, role: .owner, archivedAt: archivedAt)
        }

        Endpoint(
            .post, "deleted-projects/:project/purge", name: "purge_project",
            summary: "Erase a deleted project for good, without waiting 30 days",
            access: .user(scopes: [.manage]),
            body: .json(NameConfirmation.self),
            response: .noContent
        ) { _, context, confirmation in
            try await lifecycle.purge(context.id("project"), named: confirmation.name, by: context.principal)
        }
    }
}

private struct ArchivalDraft: Decodable, Sendable {
    let archived: Bool
}

private struct CopyDraft: Decodable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["name": .nonEmptyString]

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
}

private struct RestorationDraft: Decodable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["name": .nonEmptyString]

    /// A new name, in case another project has taken the old one.
    let name: String?
}

private struct DeletedProjectJSON: Codable, Sendable {
    let id: ProjectID
    let name: String
    let deletedAt: DateTime
    let restorableUntil: DateTime

    init(_ project: DeletedProject) {
        id = project.id
        name = project.name
        deletedAt = project.deletedAt.dateTime
        restorableUntil = project.restorableUntil.dateTime
    }
}
