import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// The people who have used a team link, and wait for a manager's decision.
struct JoinRequestController: Controller {
    let tag = APITag.members
    let store: LabelStore

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "join-requests", name: "list_own_join_requests",
            summary: "List the projects that you wait to join",
            access: .session,
            response: .json([JoinRequestJSON].self, under: "requests")
        ) { _, context in
            try await store.accounts.joinRequests(of: context.user.id).map(JoinRequestJSON.init)
        }

        Endpoint(
            .get, "projects/:project/join-requests", name: "list_join_requests",
            summary: "List the people who wait for approval",
            access: .member(.people, scopes: [.read]),
            response: .json([JoinRequestJSON].self, under: "requests")
        ) { _, context in
            try await store.accounts.joinRequests(to: context.project).map(JoinRequestJSON.init)
        }

        Endpoint(
            .post, "projects/:project/join-requests/:user", name: "decide_join_request",
            summary: "Approve somebody as an annotator, or decline them",
            access: .member(.people, scopes: [.manage]),
            body: .json(JoinDecisionInput.self),
            response: .noContent
        ) { _, context, input in
            try await store.accounts.decideJoinRequest(
                of: context.id("user"), to: context.project, isApproved: input.approved, by: context.user.id, at: .now)
        }
    }
}

private struct JoinRequestJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "JoinRequest"

    /// The project that the user wants to join.
    let project: ProjectID
    /// Its name.
    let projectName: String
    /// The user who waits.
    let user: UserID
    /// The name of their account, which they chose themselves.
    let name: String
    let createdAt: DateTime

    init(_ request: JoinRequest) {
        project = request.project
        projectName = request.projectName
        user = request.user
        name = request.userName
        createdAt = request.createdAt.dateTime
    }
}

private struct JoinDecisionInput: Decodable {
    /// Whether the person becomes an annotator.
    let approved: Bool
}
