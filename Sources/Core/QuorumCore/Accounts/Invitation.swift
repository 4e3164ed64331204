/// An invitation to join a project.
public struct Invitation: Sendable, Hashable {
    public let id: InvitationID
    public let project: ProjectID
    public let role: ProjectRole
    public let createdBy: UserID
    public let createdAt: Timestamp
    public let expiresAt: Timestamp

    public init(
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
