import LabelServices
import LabelStore
import LabelWorker
import QuorumCore

/// Archives, deletes, restores and copies projects.
struct LifecycleService: Sendable {
    let store: LabelStore
    let onJobQueued: @Sendable () -> Void

    /// - Returns: The project, and when it was archived.
    func setArchived(_ isArchived: Bool, _ id: ProjectID, by manager: User) async throws -> (Project, Timestamp?) {
        var archivedAt: Timestamp?
        if isArchived {
            archivedAt = try await store.projects.archive(id, by: manager.id, at: .now)
        } else {
            try await store.projects.unarchive(id, by: manager.id, at: .now)
            onJobQueued()
        }
        return (try await store.projects.project(id), archivedAt)
    }

    /// - Parameter name: The project's name, as a confirmation.
    func delete(_ id: ProjectID, named name: String, by user: User, as role: ProjectRole) async throws -> DeletedProject
    {
        guard role == .owner else { throw DomainError.forbidden("Only an owner may delete a project; ask one.") }
        try Self.confirm(name, is: try await store.projects.project(id).name)
        return try await store.erasure.deleteProject(id, by: user.id, at: .now)
    }

    /// The deleted projects that the caller owned. A token that is restricted to one project sees none.
    func deletedProjects(of principal: Principal) async throws -> [DeletedProject] {
        guard principal.tokenProject == nil else { return [] }
        let projects = try await store.erasure.deletedProjects()
        if principal.user.role == .admin { return projects }
        let roles = try await store.accounts.memberships(of: principal.user.id)
        return projects.filter { roles[$0.id] == .owner }
    }

    /// - Parameter name: A new name, or nil for the one that the project had.
    /// - Returns: The project, and when it was archived.
    func restore(_ id: ProjectID, as name: String?, by principal: Principal) async throws -> (Project, Timestamp?) {
        _ = try await deletedProject(id, of: principal)
        let project = try await store.erasure.restoreProject(
            id, as: name.map(ProjectDraft.validName), by: principal.user.id, at: .now)
        onJobQueued()
        return (project, try await store.projects.archivalTime(of: id))
    }

    /// Gives up a deleted project before its grace period ends.
    ///
    /// - Parameter name: The project's name, as a confirmation.
    func purge(_ id: ProjectID, named name: String, by principal: Principal) async throws {
        try Self.confirm(name, is: try await deletedProject(id, of: principal).name)
        try await store.erasure.beginPurge(of: id, by: principal.user.id, at: .now)
    }

    /// Copies a project. The tasks of a large one keep arriving after this returns.
    func copy(_ id: ProjectID, as name: String, with options: CopyOptions, by admin: User) async throws -> Project {
        let copy = try await store.projects.copyProject(
            id, as: ProjectDraft.validName(name), with: options, by: admin.id, at: .now)
        guard options.contains(.data) else { return copy }
        onJobQueued()
        try await BatchedWork.copies(in: store).advance(copy.id)
        return copy
    }

    private func deletedProject(_ id: ProjectID, of principal: Principal) async throws -> DeletedProject {
        guard let project = try await deletedProjects(of: principal).first(where: { $0.id == id }) else {
            throw DomainError.notFound("There is no deleted project \(id).")
        }
        return project
    }

    private static func confirm(_ input: String, is name: String) throws {
        guard FieldRules.normalised(input) == name else {
            throw DomainError.invalid("name", "This is not the project's name; enter \"\(name)\" to confirm.")
        }
    }
}
