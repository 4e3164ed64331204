package import LabelStore
package import QuorumCore

/// Manages a project's members and invitations. The `actorRole` of a change limits which roles it can affect.
package struct MembershipService: Sendable {
    private static let maxNameLength = 64
    private static let maxCandidates = 20
    package static let invitationHours = 1...720
    private static let defaultInvitationHours = 168

    let store: LabelStore

    package init(store: LabelStore) { self.store = store }

    package func members(of project: ProjectID) async throws -> [Membership] {
        try await store.accounts.members(of: project)
    }

    /// - Throws: `StoreError` (`.notFound`) if the user is not a member.
    package func member(_ user: UserID, of project: ProjectID) async throws -> Membership {
        try await store.accounts.member(user, of: project)
    }

    /// The users whom the actor could add. A project's API token finds nobody, because it must not see other projects.
    package func candidates(for project: ProjectID, matching text: String, by actor: Principal) async throws -> [User] {
        let text = try FieldRules.text(FieldRules.normalised(text), field: "q", maxLength: Self.maxNameLength)
        guard actor.tokenProject == nil else { return [] }
        return try await store.accounts.candidates(
            for: project, matching: text, knownTo: actor.user, limit: Self.maxCandidates)
    }

    package func add(
        named name: String, to project: ProjectID, as role: String, by actor: Principal, actorRole: ProjectRole
    ) async throws -> Membership {
        guard actor.tokenProject == nil else {
            throw DomainError.forbidden("This API token is restricted to one project; use an unrestricted token.")
        }
        let name = try FieldRules.name(name, field: "name", maxLength: Self.maxNameLength)
        let role = try Self.role(role, grantedBy: actorRole)
        return try await store.accounts.addMember(named: name, to: project, as: role, by: actor.user.id, at: .now)
    }

    package func change(
        _ member: Membership, of project: ProjectID, to role: String, by actor: User, actorRole: ProjectRole
    ) async throws {
        let role = try Self.role(role, grantedBy: actorRole)
        try await store.accounts.changeMember(
            member, of: project, to: role, manageableRoles: actorRole.assignableRoles, by: actor.id, at: .now)
    }

    package func remove(_ user: UserID, from project: ProjectID, by actor: User, actorRole: ProjectRole) async throws {
        try await store.accounts.removeMember(
            user, from: project, manageableRoles: actorRole.assignableRoles, by: actor.id, at: .now)
    }

    /// Stops serving tasks to a member, and excludes their answers from undecided tasks.
    package func pause(_ user: UserID, in project: ProjectID, by actor: User, actorRole: ProjectRole) async throws {
        try await store.labeling.pause(
            user, in: project, manageableRoles: actorRole.assignableRoles, by: actor.id, at: .now)
    }

    package func resume(_ user: UserID, in project: ProjectID, by actor: User, actorRole: ProjectRole) async throws {
        try await store.labeling.resume(
            annotator: user, in: project, manageableRoles: actorRole.assignableRoles, by: actor.id, at: .now)
    }

    /// The pending invitations, each with the name of its creator.
    package func invitations(to project: ProjectID) async throws -> [(pending: PendingInvitation, inviter: String)] {
        let names = try await store.accounts.userNames()
        return try await store.accounts.invitations(to: project, at: .now).map { ($0, names[$0.invitation.createdBy]) }
    }

    /// - Parameter hours: The invitation's lifetime, or nil for one week.
    package func invite(
        to project: ProjectID, as role: String, name: String? = nil, hours: Int?, by actor: User,
        actorRole: ProjectRole
    ) async throws -> (PendingInvitation, Secret) {
        let invitee = try FieldRules.optionalName(name, field: "name", maxLength: Self.maxNameLength)
        let role = try Self.role(role, grantedBy: actorRole)
        let hours = hours ?? Self.defaultInvitationHours
        guard Self.invitationHours.contains(hours) else {
            throw DomainError.invalid("hours", "An invitation can be valid for 1 to 720 hours, not \(hours).")
        }
        let secret = Secret()
        let now = Timestamp.now
        let invitation = try await store.accounts.invite(
            to: project, as: role, invitee: invitee, tokenHash: secret.hash,
            expiresAt: now.advanced(by: .seconds(hours * 3600)), by: actor.id, at: now)
        return (PendingInvitation(invitation, invitee: invitee), secret)
    }

    package func revoke(
        _ invitation: InvitationID, to project: ProjectID, by actor: User, actorRole: ProjectRole
    ) async throws {
        try await store.accounts.revokeInvitation(
            invitation, to: project, manageableRoles: actorRole.assignableRoles, by: actor.id, at: .now)
    }

    /// Looks up an invitation and its project's name by the secret in its link.
    package func invitation(_ secret: Secret) async throws -> (PendingInvitation, project: String) {
        try await store.accounts.invitation(tokenHash: secret.hash, at: .now)
    }

    package func join(_ secret: Secret, by user: User) async throws -> ProjectID {
        try await store.accounts.accept(tokenHash: secret.hash, by: user.id, at: .now)
    }

    private static func role(_ text: String, grantedBy actorRole: ProjectRole) throws -> ProjectRole {
        let role = try FieldRules.choice(text, field: "role", of: ProjectRole.self)
        guard actorRole.assignableRoles.contains(role) else {
            throw DomainError.forbidden("Only an owner can grant the role \(role); ask one.")
        }
        return role
    }
}
