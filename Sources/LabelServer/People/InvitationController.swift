import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// Invitations to a project. Managers create them, and anyone with the link can accept one.
struct InvitationController: Controller {
    let tag = APITag.members
    let store: LabelStore
    let accounts: AccountService

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/invitations", name: "list_invitations",
            summary: "List pending invitations",
            access: .member(.people, scopes: [.read]),
            response: .json([InvitationJSON].self, under: "invitations")
        ) { _, context in
            let names = try await store.accounts.userNames()
            return try await store.accounts.invitations(to: context.project, at: .now)
                .map { InvitationJSON($0, by: names[$0.invitation.createdBy]) }
        }

        Endpoint(
            .post, "projects/:project/invitations", name: "create_invitation",
            summary: "Create an invitation",
            access: .member(.people, scopes: [.manage]),
            body: .json(InvitationInput.self),
            response: .json(InvitationJSON.self, status: .created)
        ) { _, context, input in
            let (invitation, secret) = try await InvitationService(store: store).invite(
                to: context.project, as: input.role, name: input.name, hours: input.hours, uses: input.uses,
                by: context.user,
                actorRole: context.role)
            return InvitationJSON(invitation, by: context.user.name, secret: secret)
        }

        Endpoint(
            .delete, "projects/:project/invitations/:invitation", name: "revoke_invitation",
            summary: "Revoke an invitation",
            access: .member(.people, scopes: [.manage]),
            response: .noContent
        ) { _, context in
            try await store.accounts.revokeInvitation(
                context.id("invitation"), to: context.project, manageableRoles: context.role.assignableRoles,
                by: context.user.id, at: .now)
        }

        Endpoint(
            .post, "invitation", name: "preview_invitation",
            summary: "Look up an invitation's project and role",
            access: .anybody,
            body: .json(TokenInput.self),
            response: .json(InvitationPreviewJSON.self)
        ) { _, _, input in
            let (pending, project) = try await store.accounts.invitation(tokenHash: Secret(input.token).hash, at: .now)
            return InvitationPreviewJSON(
                project: project, role: pending.invitation.role, name: pending.invitee,
                expiresAt: pending.invitation.expiresAt.dateTime, needsApproval: pending.usesLeft == nil ? nil : true)
        }

        Endpoint(
            .post, "invitation/account", name: "accept_invitation_as_new_user",
            summary: "Accept an invitation with a new account",
            access: .anybody,
            body: .json(AccountInput.self),
            response: .jsonWithHeaders(SessionJSON.self, status: .created)
        ) { request, _, input in
            let (session, project) = try await accounts.join(
                Secret(input.token), name: input.name, password: input.password)
            return (
                SessionJSON(session, project: project), .setting(SessionCookie.carrying(session.token, for: request))
            )
        }

        Endpoint(
            .post, "invitation/membership", name: "accept_invitation",
            summary: "Accept an invitation with your account",
            access: .session,
            body: .json(TokenInput.self),
            response: .json(ProjectID.self, under: "project")
        ) { _, context, input in
            try await store.accounts.accept(tokenHash: Secret(input.token).hash, by: context.user.id, at: .now)
        }
    }
}

private struct InvitationInput: Decodable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = [
        "role": .cases(of: ProjectRole.self),
        "hours": .range(InvitationService.lifetimeHours),
        "uses": .range(InvitationService.teamSizes),
    ]

    /// The role that the invited person gets in the project.
    let role: String
    /// The name of the person that it is for.
    let name: String?
    /// How long the link is valid. The default is a week.
    let hours: Int?
    /// Makes it a team link for this many annotators, each of whom a manager must approve.
    let uses: Int?
}

private struct TokenInput: Decodable {
    /// The secret of the invitation link.
    let token: String
}

private struct AccountInput: Decodable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["name": .nonEmptyString, "password": .newPassword]

    /// The secret of the invitation link.
    let token: String
    /// The name of the new account.
    let name: String
    /// The password of the new account.
    let password: String
}
