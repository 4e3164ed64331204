package import LabelStore
import QuorumCore
package import ServiceRecords

/// Looks up the accounts named on the command line. A command acts on an account's behalf and needs its permissions.
extension LabelStore {
    /// - Throws: `ServerError` if there is no such account.
    package func user(named name: String) async throws -> User {
        guard let account = try await accounts.credentials(of: FieldRules.normalised(name)) else {
            throw ServerError(.refused, "There is no account named \"\(name)\"; see quorum user list.")
        }
        return account.user
    }

    /// Finds an account that a command can act for.
    ///
    /// - Throws: `ServerError` if there is no such account or it is disabled.
    package func actor(named name: String) async throws -> User {
        let user = try await user(named: name)
        guard try await accounts.canLogIn(user.id) else {
            throw ServerError(
                .refused, "\"\(user.name)\" can no longer log in; name another account, or see quorum user reset.")
        }
        return user
    }

    /// Finds an account that has a permission in a project, and its role there.
    ///
    /// - Throws: `ServerError` if it lacks the permission.
    package func actor(
        named name: String, requiring permission: Permission, in project: ProjectID
    ) async throws -> (user: User, role: ProjectRole) {
        let user = try await actor(named: name)
        let role = user.role == .admin ? .owner : try await accounts.memberships(of: user.id)[project]
        guard let role, role.may(permission) else {
            throw ServerError(
                .refused, "\"\(user.name)\" may not do that in this project; name one of its managers or an admin.")
        }
        return (user, role)
    }
}
