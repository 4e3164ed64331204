package import LabelStore
package import QuorumCore

/// Creates and updates projects, and reports their progress.
package struct ProjectService: Sendable {
    /// The part of a project's progress that a user may see.
    package enum VisibleProgress {
        /// For annotators, who could infer other annotators' answers by watching the project's counts.
        case ownAnswers(count: Int)
        case project(ProjectProgress)
    }

    let store: LabelStore

    package init(store: LabelStore) { self.store = store }

    /// The user's projects with their role in each. Admins are owners of all projects.
    ///
    /// - Parameter tokenProject: The project that the caller's API token is restricted to, if any.
    package func projects(of user: User, tokenProject: ProjectID?) async throws -> [(Project, role: ProjectRole)] {
        let projects = try await store.projects.all().filter { tokenProject == nil || $0.id == tokenProject }
        if user.role == .admin { return projects.map { ($0, .owner) } }
        let roles = try await store.accounts.memberships(of: user.id)
        return projects.compactMap { project in roles[project.id].map { (project, $0) } }
    }

    package func archivalTimes() async throws -> [ProjectID: Timestamp] { try await store.projects.archivalTimes() }

    package func project(_ id: ProjectID) async throws -> Project { try await store.projects.project(id) }

    /// - Throws: `DomainError` that names the invalid field.
    package func create(_ draft: ProjectDraft, by admin: User) async throws -> Project {
        try await store.projects.createProject(draft.validated(), by: admin.id, at: .now)
    }

    /// Replaces a project's settings, unless they have changed since `current` was read.
    ///
    /// - Parameter tokenProject: The project that the caller's API token is restricted to, if any.
    package func update(
        _ current: Project, to updated: Project, auditDetail: String, by manager: User, tokenProject: ProjectID?
    ) async throws -> Project {
        do {
            return try await store.projects.editProject(
                from: current, to: updated, detail: auditDetail, by: manager.id, at: .now)
        } catch {
            guard error.code == .conflict, error.field != "labels" else { throw error }
            let visibleNames = try await projects(of: manager, tokenProject: tokenProject).map(\.0.name)
            // Do not reveal that the name belongs to a project that the caller cannot see.
            guard visibleNames.contains(updated.name) else {
                throw DomainError.invalid("name", "The project cannot have this name; choose another one.")
            }
            throw error
        }
    }

    package func totals(of project: ProjectID) async throws -> ProjectTotals {
        try await store.statistics.totals(of: project)
    }

    package func progress(of project: ProjectID, for user: User, as role: ProjectRole) async throws -> VisibleProgress {
        guard role.may(.results) else {
            return .ownAnswers(count: try await store.statistics.annotationCount(in: project, by: user.id))
        }
        return .project(try await store.statistics.progress(of: project))
    }
}
