import HTTPTypes
import Hummingbird
import LabelStore
import QuorumCore

/// Who does what: allocations of tasks, and the skills of members.
struct AllocationController: Controller {
    let tag = APITag.members
    let allocations: AllocationService

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/allocations", name: "list_allocations",
            summary: "List a project's allocations with their progress",
            access: .member(.people, scopes: [.read]),
            response: .json([AllocationJSON].self, under: "allocations")
        ) { _, context in
            try await allocations.allocations(in: context.project).map(AllocationJSON.init)
        }

        Endpoint(
            .post, "projects/:project/allocations", name: "create_allocation",
            summary: "Reserve tasks for people or for a skill",
            access: .member(.people, scopes: [.manage]),
            body: .json(AllocationDraft.self),
            response: .json(AllocationJSON.self, status: .created)
        ) { _, context, draft in
            AllocationJSON(try await allocations.allocate(draft, by: context))
        }

        Endpoint(
            .put, "projects/:project/allocations/:allocation/end", name: "end_allocation",
            summary: "End an allocation and return its tasks to the pool",
            access: .member(.people, scopes: [.manage]),
            response: .json(AllocationJSON.self)
        ) { _, context in
            AllocationJSON(try await allocations.setAllocation(context.id("allocation"), isEnded: true, by: context))
        }

        Endpoint(
            .delete, "projects/:project/allocations/:allocation/end", name: "resume_allocation",
            summary: "Undo the ending of an allocation",
            access: .member(.people, scopes: [.manage]),
            response: .json(AllocationJSON.self)
        ) { _, context in
            AllocationJSON(try await allocations.setAllocation(context.id("allocation"), isEnded: false, by: context))
        }

        Endpoint(
            .get, "projects/:project/skills", name: "list_skills",
            summary: "List the members who may answer tasks, with their skills",
            access: .member(.people, scopes: [.read]),
            response: .json([SkilledMemberJSON].self, under: "members")
        ) { _, context in
            try await allocations.members(of: context.project).map(SkilledMemberJSON.init)
        }

        Endpoint(
            .put, "projects/:project/members/:user/skills", name: "set_skills",
            summary: "Replace a member's skills",
            access: .member(.people, scopes: [.manage]),
            body: .json(SkillsInput.self),
            response: .noContent
        ) { _, context, input in
            try await allocations.setSkills(input.skills, of: context.id("user"), by: context)
        }
    }
}

private struct SkillsInput: Decodable, Sendable {
    let skills: [String]
}
