package import QuorumCore

/// What a member of a project may do there.
package enum ProjectRole: String, Sendable, Codable, CaseIterable {
    /// Has read-only access to results and gets no tasks.
    case viewer
    /// Answers tasks and cannot see other annotators' answers.
    case annotator
    /// Answers, sees results, and settles contested tasks.
    case reviewer
    /// Manages uploads, versions, and members with a lower role.
    case manager
    /// Has a manager's rights and also appoints managers and owners.
    case owner
}

/// A class of operations that a project role may allow.
package enum Permission: String, Sendable, Codable, CaseIterable {
    /// View the project's question and guidelines, and one's own progress.
    case see
    /// Receive and answer tasks.
    case label
    /// View all answers, labels, versions, reports and exports.
    case results
    /// Settle contested tasks.
    case adjudicate
    /// Upload, freeze, measure and export.
    case curate
    /// Manage members, within `ProjectRole.assignableRoles`.
    case people
}

extension ProjectRole {
    package var permissions: [Permission] {
        switch self {
        case .viewer: [.see, .results]
        case .annotator: [.see, .label]
        case .reviewer: [.see, .label, .results, .adjudicate]
        case .manager, .owner: Permission.allCases
        }
    }

    package func may(_ permission: Permission) -> Bool { permissions.contains(permission) }

    /// The roles that a member with this role may grant and revoke.
    package var assignableRoles: [ProjectRole] {
        switch self {
        case .viewer, .annotator, .reviewer: []
        case .manager: [.viewer, .annotator, .reviewer]
        case .owner: ProjectRole.allCases
        }
    }
}

/// A user's role in a project.
package struct Membership: Sendable, Hashable {
    package let user: UserID
    package let name: String
    package let role: ProjectRole
    package let since: Timestamp

    package init(user: UserID, name: String, role: ProjectRole, since: Timestamp) {
        self.user = user
        self.name = name
        self.role = role
        self.since = since
    }
}
