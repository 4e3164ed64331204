import HTTPTypes
import Hummingbird
import LabelServices
import QuorumCore

/// The members of a project.
struct MemberController: Controller {
    let tag = APITag.members
    let memberships: MembershipService

    private let text = QueryParameter.string("q")

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/members", name: "list_members",
            summary: "List a project's members",
            access: .member(.people, scopes: [.read]),
            response: .json(MembersJSON.self)
        ) { _, context in
            MembersJSON(
                try await memberships.members(of: context.project), assignableRoles: context.role.assignableRoles)
        }

        Endpoint(
            .get, "projects/:project/members/:user", name: "get_member",
            summary: "Get a member",
            access: .member(.people, scopes: [.read]),
            response: .jsonWithETag(MemberJSON.self)
        ) { _, context in
            let member = try await memberships.member(context.id("user"), of: context.project)
            return (MemberJSON(member), member.etag)
        }

        Endpoint(
            .get, "projects/:project/member-candidates", name: "list_member_candidates",
            summary: "Find users whom you can add to a project, by part of their name",
            access: .member(.people, scopes: [.read]),
            query: [text],
            response: .json([String].self, under: "names")
        ) { request, context in
            try await memberships.candidates(for: context.project, matching: request[text] ?? "", by: context.principal)
                .map(\.name)
        }

        Endpoint(
            .post, "projects/:project/members", name: "add_member",
            summary: "Add an existing user to a project",
            access: .member(.people, scopes: [.manage]),
            body: .json(MemberInput.self),
            response: .json(MemberJSON.self, status: .created)
        ) { _, context, input in
            MemberJSON(
                try await memberships.add(
                    named: input.name, to: context.project, as: input.role, by: context.principal,
                    actorRole: context.role))
        }

        Endpoint(
            .put, "projects/:project/members/:user", name: "update_member",
            summary: "Change a member's role",
            access: .member(.people, scopes: [.manage]),
            headers: [.ifMatch],
            body: .json(RoleInput.self),
            response: .noContent
        ) { request, context, input in
            let member = try await memberships.member(context.id("user"), of: context.project)
            try member.etag.checkIfMatch(in: request)
            try await memberships.change(
                member, of: context.project, to: input.role, by: context.user, actorRole: context.role)
        }

        Endpoint(
            .delete, "projects/:project/members/:user", name: "remove_member",
            summary: "Remove a member from a project",
            access: .member(.people, scopes: [.manage]),
            response: .noContent
        ) { _, context in
            try await memberships.remove(
                context.id("user"), from: context.project, by: context.user, actorRole: context.role)
        }

        Endpoint(
            .post, "projects/:project/members/:user/pause", name: "pause_member",
            summary: "Stop serving tasks to a member",
            access: .member(.people, scopes: [.manage]),
            response: .noContent
        ) { _, context in
            try await memberships.pause(
                context.id("user"), in: context.project, by: context.user, actorRole: context.role)
        }

        Endpoint(
            .delete, "projects/:project/members/:user/pause", name: "resume_member",
            summary: "Resume serving tasks to a member",
            access: .member(.people, scopes: [.manage]),
            response: .noContent
        ) { _, context in
            try await memberships.resume(
                context.id("user"), in: context.project, by: context.user, actorRole: context.role)
        }
    }
}

private struct MemberInput: Decodable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["name": .nonEmptyString, "role": .cases(of: ProjectRole.self)]

    let name: String
    let role: String
}

private struct RoleInput: Decodable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["role": .cases(of: ProjectRole.self)]

    let role: String
}
