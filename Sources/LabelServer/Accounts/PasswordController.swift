import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// The caller's own password.
struct PasswordController: Controller {
    let tag = APITag.accounts
    let store: LabelStore
    let accounts: AccountService

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "password", name: "get_password_status",
            summary: "Check whether your account has a password",
            access: .session,
            response: .json(Bool.self, under: "is_set")
        ) { _, context in
            try await store.accounts.passwordHash(of: context.user.id) != nil
        }

        Endpoint(
            .put, "password", name: "change_password",
            summary: "Change your password",
            access: .session,
            body: .json(PasswordInput.self),
            response: .noContent
        ) { _, context, input in
            try await accounts.changePassword(
                of: context.user, from: input.currentPassword, to: input.password, keeping: context.principal.secret,
                from: context.remoteAddress)
        }
    }
}

private struct PasswordInput: Decodable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["password": .newPassword]

    /// The password so far.
    let currentPassword: String
    /// The new password.
    let password: String
}

extension JSONSchema {
    static let newPassword = string(minLength: AccountService.minPasswordLength)
}
