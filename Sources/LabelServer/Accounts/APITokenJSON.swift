import LabelServices
import QuorumCore
import ServiceRecords

struct APITokenJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Token"

    let id: APITokenID
    /// What its owner calls it.
    let name: String
    /// What it may be used for.
    let scopes: [TokenScope]
    /// The project that the token is restricted to.
    @Nullable var project: ProjectID?
    let createdAt: DateTime
    /// When it stops working.
    let expiresAt: DateTime
    /// The secret. Only present when the token is created.
    let token: String?

    init(_ token: APIToken, secret: Secret? = nil) {
        id = token.id
        name = token.name
        scopes = TokenScope.allCases.filter(token.scopes.contains)
        project = token.project
        createdAt = token.createdAt.dateTime
        expiresAt = token.expiresAt.dateTime
        self.token = secret?.text
    }
}
