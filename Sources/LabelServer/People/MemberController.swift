import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// The members of a project.
struct MemberController: Controller {
    let tag = APITag.members
    let store: LabelStore

    private static let maxCandidates = 20
    private let text = QueryParameter.string("q")

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/members", name: "list_members",
            summary: "List a project's members",
            access: .member(.people, scopes: [.read]),
            response: .json(MembersJSON.self)
        ) { _, context in
            MembersJSON(
                try await store.accounts.members(of: context.project), assignableRoles: context.role.assignableRoles)
        }

        Endpoint(
            .get, "projects/:project/members/:user", name: "get_member",
            summary: "Get a member",
            access: .member(.people, scopes: [.read]),
            response: .jsonWithETag(MemberJSON.self)
        ) { _, context in
            let member = try await store.accounts.member(context.id("user"), of: context.project)
            return (MemberJSON(member), member.etag)
        }

        Endpoint(
            .get, "projects/:project/member-candidates", name: "list_member_candidates",
            summary: "Find users whom you can add to a project, by part of their name",
            access: .member(.people, scopes: [.read]),
            query: [text],
            response: .json([String].self, under: "names")
        ) { request, context in
            let text = try FieldRules.text(
                FieldRules.normalised(request[text] ?? ""), field: "q", maxLength: User.maxNameLength)
            // A project's API token finds nobody, because it must not see other projects.
            guard context.principal.tokenProject == nil else { return [] }
            return try await store.accounts.candidates(
                for: context.project, matching: text, knownTo: context.user, limit: Self.maxCandidates
            ).map(\.name)
        }

        Endpoint(
            .post, "projects/:project/members", name: "add_member",
            summary: "Add an existing user to a project",
            access: .member(.people, scopes: [.manage]),
            body: .json(MemberInput.self),
            response: .json(MemberJSON.self, status: .created)
        ) { _, context, input in
            guard context.principal.tokenProject == nil else { throw DomainError.restrictedToken }
            let name = try FieldRules.name(input.name, field: "name", maxLength: User.maxNameLength)
            let role = try context.role.grantableRole(named: input.role)
            return try await MemberJSON(
                store.accounts.addMember(named: name, to: context.project, as: role, by: context.user.id, at: .now))
        }

        Endpoint(
            .put, "projects/:project/members/:user", name: "update_member",
            summary: "Change a member's role",
            access: .member(.people, scopes: [.manage]),
            headers: [.ifMatch],
            body: .json(RoleInput.self),
            response: .noContent
        ) { request, context, input in
            let member = try await store.accounts.member(context.id("user"), of: context.project)
            try member.etag.checkIfMatch(in: request)
            try await store.accounts.changeMember(
                member, of: context.project, to: context.role.grantableRole(named: input.role),
                manageableRoles: context.role.assignableRoles, by: context.user.id, at: .now)
        }

        Endpoint(
            .delete, "projects/:project/members/:user", name: "remove_member",
            summary: "Remove a member from a project",
            access: .member(.people, scopes: [.manage]),
            response: .noContent
        ) { _, context in
            try await store.accounts.removeMember(
                context.id("user"), from: context.project, manageableRoles: context.role.assignableRoles,
                by: context.user.id, at: .now)
        }

        Endpoint(
            .post, "projects/:project/members/:user/pause", name: "pause_member",
            summary: "Stop serving tasks to a member",
            access: .member(.people, scopes: [.manage]),
            response: .noContent
        ) { _, context in
            try await store.labeling.pause(
                context.id("user"), in: context.project, manageableRoles: context.role.assignableRoles,
                by: context.user.id, at: .now)
        }

        Endpoint(
            .delete, "projects/:project/members/:user/pause", name: "resume_member",
            summary: "Resume serving tasks to a member",
            access: .member(.people, scopes: [.manage]),
            response: .noContent
        ) { _, context in
            try await store.labeling.resume(
                annotator: context.id("user"), in: context.project, manageableRoles: context.role.assignableRoles,
                by: context.user.id, at: .now)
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

    /// The member's new role.
    let role: String
}
