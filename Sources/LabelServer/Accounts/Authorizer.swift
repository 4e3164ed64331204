import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// Authenticates requests by bearer token or cookie and enforces each endpoint's access rule.
///
/// The caller and their role in the requested project are read in a single database transaction.
struct Authorizer: Sendable {
    let store: LabelStore

    /// - Throws: `DomainError` without valid credentials or without permission. `StoreError` (`.notFound`) if the
    ///   object does not exist or the caller is not a member of its project, or (`.conflict`) if the request would
    ///   change an archived project.
    func authorize(_ request: Request, _ context: BaseRequestContext, for endpoint: Endpoint) async throws -> Principal
    {
        let credentials = RequestCredentials(request)
        let object = try Self.object(of: endpoint, context)
        let principal = try await authenticate(credentials, for: object.parsed)
        let authorization = principal.authorization
        // Reported only after authentication, so that a caller without credentials is always asked to log in.
        if case .malformed(let name) = object { throw DomainError.notFound("There is no such \(name).") }
        if credentials.token == nil { try Self.checkCSRFHeader(request) }
        try Self.check(authorization, access: endpoint.access, scopes: endpoint.scopes)
        if !endpoint.isAllowedWhenArchived, try await isArchived(context, authorization, for: endpoint) {
            throw StoreError.archived
        }
        return principal
    }

    private func authenticate(_ credentials: RequestCredentials, for object: ProtectedObject?) async throws -> Principal
    {
        for secret in credentials.candidates {
            if let authorization = try await store.accounts.authorization(of: secret.credential, to: object, at: .now) {
                return Principal(authorization: authorization, secret: secret)
            }
        }
        throw DomainError.loginRequired
    }

    /// Whether the request concerns an archived project.
    ///
    /// - Throws: `StoreError` (`.notFound`) if an admin's request names a deleted project.
    private func isArchived(
        _ context: BaseRequestContext, _ authorization: Authorization, for endpoint: Endpoint
    ) async throws -> Bool {
        // An admin's authorization does not involve a project, even if the path names one.
        guard endpoint.access == .admin, let project = context.parameters.get("project").flatMap({ ProjectID($0) })
        else { return authorization.archivedAt != nil }
        return try await store.projects.archivalTime(of: project) != nil
    }

    /// Whether the principal's credentials and role still satisfy a rule. Long-lived responses check this periodically.
    func isStillAuthorized(_ principal: Principal, by rule: AccessRule<MemberContext>) async throws -> Bool {
        let object = principal.authorization.membership.map { ProtectedObject.project($0.project) }
        do {
            guard
                let authorization = try await store.accounts.authorization(
                    of: principal.secret.credential, to: object, at: .now)
            else {
                return false
            }
            try Self.check(authorization, access: rule.access, scopes: rule.scopes)
            return true
        } catch let error as StoreError {
            guard error.code == .notFound else { throw error }
            return false
        } catch is DomainError {
            return false
        }
    }

    private static func check(_ authorization: Authorization, access: Access, scopes: Set<TokenScope>) throws {
        if let granted = authorization.scopes, granted.isDisjoint(with: scopes) {
            throw DomainError.forbidden(message(forMissing: scopes))
        }
        switch access {
        case .anybody, .user: break
        case .admin:
            guard authorization.user.role == .admin else {
                throw DomainError.forbidden("Only an admin may do this; ask one, or log in as one.")
            }
            guard authorization.tokenProject == nil else { throw DomainError.restrictedToken }
        case .member(let permission, _):
            guard let role = authorization.membership?.role, role.may(permission) else {
                throw DomainError.roleNeeded(among: permission.roleNames)
            }
        }
    }

    private static func message(forMissing scopes: Set<TokenScope>) -> Message {
        guard !scopes.isEmpty else { return "No API token may do this; log in with name and password." }
        return
            "This API token lacks the scope for this call; create one with \(scopes.names.joined(separator: " or "))."
    }

    /// CSRF protection: a cookie does not prove which page sent a request, but only same-origin scripts can set the
    /// header.
    private static func checkCSRFHeader(_ request: Request) throws {
        guard request.method == .get || request.method == .head || request.headers[.csrfProtection] == "1" else {
            throw DomainError.forbidden(
                "With the session cookie, send the header X-Quorum-Request: 1 to change anything.")
        }
    }

    /// The object that a request's path refers to.
    private enum PathObject {
        /// The endpoint's access rule does not depend on a project.
        case notRequired
        case parsed(ProtectedObject)
        /// The path parameter with this name is not a valid ID.
        case malformed(String)

        var parsed: ProtectedObject? {
            if case .parsed(let object) = self { object } else { nil }
        }
    }

    private static func object(of endpoint: Endpoint, _ context: BaseRequestContext) throws -> PathObject {
        guard case .member(_, let subject) = endpoint.access else { return .notRequired }
        let text = context.parameters.get(subject.rawValue) ?? ""
        let object: ProtectedObject? =
            switch subject {
            case .project: ProjectID(text).map { .project($0) }
            case .task: TaskID(text).map { .task($0) }
            case .assignment: AssignmentID(text).map { .assignment($0) }
            case .adjudication: AdjudicationID(text).map { .adjudication($0) }
            }
        return object.map { .parsed($0) } ?? .malformed(subject.rawValue)
    }
}

extension DomainError {
    static let loginRequired = unauthenticated("Log in first: POST /api/v1/session with name and password.")
    static let restrictedToken = forbidden("This API token is restricted to one project; use an unrestricted token.")
}

extension DomainError {
    static func roleNeeded(among names: [String]) -> DomainError {
        .forbidden(
            "Your role in this project does not allow this; ask a manager for one of these roles: "
                + "\(names.joined(separator: ", ")).")
    }
}
