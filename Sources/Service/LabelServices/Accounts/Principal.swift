package import LabelStore
import QuorumCore
package import ServiceRecords

/// An authenticated caller.
package struct Principal: Sendable {
    package let authorization: Authorization
    /// The session token or API token that the request carried.
    package let secret: Secret

    package init(authorization: Authorization, secret: Secret) {
        self.authorization = authorization
        self.secret = secret
    }

    package var user: User { authorization.user }
    /// The project that the caller's API token is restricted to, if any.
    package var tokenProject: ProjectID? { authorization.tokenProject }
}
