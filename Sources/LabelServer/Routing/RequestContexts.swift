import Foundation
package import Hummingbird
import LabelServices
import LabelStore
import NIOCore
import QuorumCore
import ServiceRecords

/// The context of any request, authenticated or not.
package struct BaseRequestContext: RequestContext {
    package var coreContext: CoreRequestContextStorage
    /// The client's IP address: the peer of the connection, or the address that a trusted proxy reports.
    var remoteAddress: String
    /// The caller, once `Authorizer` has accepted the request.
    var principal: Principal?
    let connection: any Channel

    package init(source: ApplicationRequestContextSource) {
        coreContext = CoreRequestContextStorage(source: source)
        remoteAddress = source.channel.remoteAddress?.ipAddress ?? "local"
        connection = source.channel
    }
}

/// The context of a request from an authenticated user.
struct UserContext: ChildRequestContext {
    var coreContext: CoreRequestContextStorage
    let principal: Principal
    let remoteAddress: String

    var user: User { principal.user }

    init(context: BaseRequestContext) throws {
        guard let principal = context.principal else { throw DomainError.loginRequired }
        coreContext = context.coreContext
        self.principal = principal
        remoteAddress = context.remoteAddress
    }
}

/// The context of a request from a member of the project that the request refers to.
struct MemberContext: ChildRequestContext {
    var coreContext: CoreRequestContextStorage
    let principal: Principal
    let project: ProjectID
    /// The caller's role in the project. Admins count as owners.
    let role: ProjectRole
    let connection: any Channel

    var user: User { principal.user }

    init(context: BaseRequestContext) throws {
        guard let principal = context.principal, let membership = principal.authorization.membership else {
            throw DomainError.loginRequired
        }
        coreContext = context.coreContext
        self.principal = principal
        project = membership.project
        role = membership.role
        connection = context.connection
    }
}

extension RequestContext {
    /// The ID in a path parameter.
    ///
    /// - Throws: `DomainError` if the parameter is not a valid ID.
    func id<Entity>(_ name: String) throws -> Identifier<Entity> {
        guard let text = parameters.get(name), let id = Identifier<Entity>(text) else {
            throw DomainError.notFound("There is no such \(name).")
        }
        return id
    }

    /// The percent-decoded text of a path parameter.
    func pathParameter(_ name: String) throws -> String {
        guard let text = try parameters.require(name).removingPercentEncoding else {
            throw DomainError.notFound("There is no such \(name).")
        }
        return text
    }
}
