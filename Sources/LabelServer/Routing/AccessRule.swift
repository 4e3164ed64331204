import QuorumCore
import ServiceRecords

/// Who may call an endpoint.
enum Access: Sendable, Hashable {
    /// The path parameter whose object determines the project.
    enum Subject: String, Sendable {
        case project, task, assignment, adjudication
    }

    case anybody
    /// Any authenticated user.
    case user
    case admin
    /// A member of the subject's project whose role has the permission.
    case member(Permission, Subject)
}

/// An endpoint's access rule, together with the type of context that the rule guarantees to the handler.
struct AccessRule<Context: Sendable>: Sendable {
    let access: Access
    /// An API token needs one of these scopes. If empty, only sessions are accepted.
    let scopes: Set<TokenScope>
    let makeContext: @Sendable (BaseRequestContext) throws -> Context
}

extension AccessRule<BaseRequestContext> {
    static let anybody = Self(access: .anybody, scopes: []) { $0 }
}

extension AccessRule<UserContext> {
    /// Any logged-in user, but no API token.
    static let session = user(scopes: [])

    static func user(scopes: Set<TokenScope>) -> Self {
        Self(access: .user, scopes: scopes, makeContext: UserContext.init(context:))
    }

    static func admin(scopes: Set<TokenScope>) -> Self {
        Self(access: .admin, scopes: scopes, makeContext: UserContext.init(context:))
    }
}

extension AccessRule<MemberContext> {
    static func member(
        _ permission: Permission, via subject: Access.Subject = .project, scopes: Set<TokenScope>
    ) -> Self {
        Self(access: .member(permission, subject), scopes: scopes, makeContext: MemberContext.init(context:))
    }
}

extension Permission {
    /// The names of the roles that have this permission.
    var roleNames: [String] { ProjectRole.allCases.filter { $0.may(self) }.map(\.rawValue) }
}

extension Set<TokenScope> {
    /// The names of the scopes in declaration order.
    var names: [String] { TokenScope.allCases.filter(contains).map(\.rawValue) }
}
