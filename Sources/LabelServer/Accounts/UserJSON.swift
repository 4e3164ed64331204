import LabelServices
import QuorumCore
import ServiceRecords

struct UserJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "User"

    let id: UserID
    /// The name that the user logs in with.
    let name: String
    /// The user's role on the server. Each project gives a role of its own.
    let role: ServiceRole
    let createdAt: DateTime

    init(_ user: User) {
        id = user.id
        name = user.name
        role = user.role
        createdAt = user.createdAt.dateTime
    }
}
