import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

struct InvitationJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Invitation"

    let id: InvitationID
    /// The role that the invited person gets in the project.
    let role: ProjectRole
    /// The name of the person that it is for.
    @Nullable var name: String?
    /// The inviter's name.
    let createdBy: String
    let createdAt: DateTime
    /// When the link stops working.
    let expiresAt: DateTime
    /// How many more people can use it. Only present for a team link.
    let usesLeft: Int?
    /// The secret of the invitation link. Only present when the invitation is created.
    let token: String?

    init(_ pending: PendingInvitation, by inviter: String, secret: Secret? = nil) {
        let invitation = pending.invitation
        id = invitation.id
        role = invitation.role
        name = pending.invitee
        createdBy = inviter
        createdAt = invitation.createdAt.dateTime
        expiresAt = invitation.expiresAt.dateTime
        usesLeft = pending.usesLeft
        token = secret?.text
    }
}

/// What the holder of an invitation link can see without an account.
struct InvitationPreviewJSON: Codable, Sendable {
    /// The project's name.
    let project: String
    /// The role that the invited person gets in it.
    let role: ProjectRole
    /// The name of the person that it is for.
    @Nullable var name: String?
    /// When the link stops working.
    let expiresAt: DateTime
    /// Whether a manager must approve each person. Only present for a team link.
    let needsApproval: Bool?
}
