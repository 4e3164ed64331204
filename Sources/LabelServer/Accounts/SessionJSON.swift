import LabelServices
import QuorumCore
import ServiceRecords

struct SessionJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Session"

    /// Who is logged in.
    let user: UserJSON
    /// The session's bearer token. Only present when the session is created. Browsers use the cookie instead.
    var token: String?
    /// The project that the user joined, if the session began with an invitation.
    var project: ProjectID?
    /// The page to continue on, if the login asked for one.
    var next: String?

    init(user: User) {
        self.user = UserJSON(user)
    }

    init(_ session: NewSession, project: ProjectID? = nil, next: String? = nil) {
        user = UserJSON(session.user)
        token = session.token.text
        self.project = project
        self.next = next
    }
}
