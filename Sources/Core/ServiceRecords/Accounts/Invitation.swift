package import QuorumCore

/// An invitation to join a project.
package struct Invitation: Sendable, Hashable {
    package let id: InvitationID
    package let project: ProjectID
    package let role: ProjectRole
    package let createdBy: UserID
    package let createdAt: Timestamp
    package let expiresAt: Timestamp

    package init(
        id: InvitationID, project: ProjectID, role: ProjectRole, createdBy: UserID, createdAt: Timestamp,
        expiresAt: Timestamp
    ) {
        self.id = id
        self.project = project
        self.role = role
        self.createdBy = createdBy
        self.createdAt = createdAt
        self.expiresAt = expiresAt
    }
}
