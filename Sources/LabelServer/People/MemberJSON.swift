import LabelServices
import QuorumCore
import ServiceRecords

struct MemberJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Member"

    /// The user's number.
    let id: UserID
    /// The name of the user's account.
    let name: String
    /// The user's role in the project.
    let role: ProjectRole
    /// When the user joined the project.
    let since: DateTime
    /// The value to send in `If-Match` when updating the member.
    let etag: String

    init(_ member: Membership) {
        id = member.user
        name = member.name
        role = member.role
        since = member.since.dateTime
        etag = member.etag.text
    }
}

struct MembersJSON: Codable, Sendable {
    /// The project's members.
    let members: [MemberJSON]
    /// The roles that the caller may grant and revoke.
    let governs: [ProjectRole]

    init(_ members: [Membership], assignableRoles: [ProjectRole]) {
        self.members = members.map(MemberJSON.init)
        governs = assignableRoles
    }
}

extension Membership {
    /// Changes with the role, and when the user rejoins the project.
    var etag: EntityTag { EntityTag("\(user)-\(since.milliseconds)-\(role.rawValue)") }
}
