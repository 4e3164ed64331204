package import LabelStore
import QuorumCore
package import ServiceRecords

/// Creates invitations to projects.
package struct InvitationService: Sendable {
    package static let lifetimeHours = 1...720
    package static let teamSizes = 1...1000
    private static let defaultLifetimeHours = 168

    let store: LabelStore

    package init(store: LabelStore) { self.store = store }

    /// - Parameters:
    ///   - hours: The invitation's lifetime, or nil for one week.
    ///   - uses: Makes it a team link for this many annotators, each of whom needs approval.
    ///   - actorRole: Limits which roles can be granted.
    package func invite(
        to project: ProjectID, as role: String, name: String? = nil, hours: Int?, uses: Int? = nil, by actor: User,
        actorRole: ProjectRole
    ) async throws -> (PendingInvitation, Secret) {
        let invitee = try FieldRules.optionalName(name, field: "name", maxLength: User.maxNameLength)
        let role = try actorRole.grantableRole(named: role)
        let hours = hours ?? Self.defaultLifetimeHours
        guard Self.lifetimeHours.contains(hours) else {
            throw DomainError.invalid("hours", "An invitation can be valid for 1 to 720 hours, not \(hours).")
        }
        if let uses {
            guard Self.teamSizes.contains(uses) else {
                throw DomainError.invalid("uses", "A team link can be for 1 to 1000 people, not \(uses).")
            }
            guard role == .annotator else {
                throw DomainError.invalid("role", "A team link is for annotators; change a role after approval.")
            }
        }
        let secret = Secret()
        let now = Timestamp.now
        let invitation = try await store.accounts.invite(
            to: project, as: role, invitee: invitee, uses: uses, tokenHash: secret.hash,
            expiresAt: now.advanced(by: .seconds(hours * 3600)), by: actor.id, at: now)
        return (PendingInvitation(invitation, invitee: invitee, usesLeft: uses), secret)
    }
}

extension ProjectRole {
    /// Parses the request field `role`, and checks that a member with this role may grant it.
    package func grantableRole(named text: String) throws -> ProjectRole {
        let role = try FieldRules.choice(text, field: "role", of: ProjectRole.self)
        guard assignableRoles.contains(role) else {
            throw DomainError.forbidden("Only an owner can grant the role \(role); ask one.")
        }
        return role
    }
}
