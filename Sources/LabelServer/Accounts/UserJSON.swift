import LabelServices
import QuorumCore

struct UserJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "User"

    let id: UserID
    let name: String
    let role: ServiceRole
    let createdAt: DateTime

    init(_ user: User) {
        id = user.id
        name = user.name
        role = user.role
        createdAt = user.createdAt.dateTime
    }
}
