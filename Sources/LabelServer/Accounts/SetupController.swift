import HTTPTypes
import Hummingbird
import LabelServices

/// First-run setup.
struct SetupController: Controller {
    let tag = APITag.accounts
    let setUp: SetupService
    let accounts: AccountService

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "setup", name: "get_setup",
            summary: "Check whether the server still needs its first admin",
            access: .anybody,
            response: .json(Bool.self, under: "needed")
        ) { _, _ in
            try await setUp.isNeeded()
        }

        Endpoint(
            .post, "setup", name: "create_first_admin",
            summary: "Create the first admin and log in",
            access: .anybody,
            body: .json(SetupInput.self),
            response: .jsonWithHeaders(SessionJSON.self, status: .created)
        ) { request, _, input in
            try await setUp.check(input.token)
            let session = try await accounts.createFirstAdmin(name: input.name, password: input.password)
            setUp.finish()
            return (SessionJSON(session), .setting(SessionCookie.carrying(session.token, for: request)))
        }
    }
}

private struct SetupInput: Decodable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["name": .nonEmptyString, "password": .newPassword]

    /// The secret of the setup link that the server printed.
    let token: String
    /// The name of the first admin.
    let name: String
    /// The password of the first admin.
    let password: String
}
