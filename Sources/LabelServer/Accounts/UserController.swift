import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// User accounts, for admins.
struct UserController: Controller {
    let tag = APITag.accounts
    let store: LabelStore
    let accounts: AccountService

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "users", name: "list_users",
            summary: "List all users",
            access: .admin(scopes: [.read]),
            response: .json([UserJSON].self)
        ) { _, _ in
            try await store.accounts.users().map(UserJSON.init)
        }

        Endpoint(
            .post, "users", name: "create_user",
            summary: "Create a user",
            access: .admin(scopes: [.manage]),
            body: .json(UserInput.self),
            response: .json(UserJSON.self, status: .created)
        ) { _, context, input in
            let user = try await accounts.createUser(
                name: input.name, password: input.password, role: input.role, projects: input.projects, by: context.user
            )
            return UserJSON(user)
        }
    }
}

private struct UserInput: Decodable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = [
        "name": .nonEmptyString,
        "password": .newPassword,
        "role": .enumeration(ServiceRole.allCases.map(\.rawValue) + ProjectRole.allCases.map(\.rawValue)),
    ]

    /// The name to log in with.
    let name: String
    /// The password to log in with.
    let password: String
    /// `admin`, `member`, or the user's role in `projects`.
    let role: String
    /// The projects to join. Without it, annotators and viewers join all existing projects.
    let projects: [ProjectID]?
}
