import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// Who does what: allocations of tasks, and the skills of members.
struct AllocationController: Controller {
    let tag = APITag.members
    let store: LabelStore

    /// The number of ended and overdue allocations that are listed.
    private static let maxPast = 50

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/allocations", name: "list_allocations",
            summary: "List a project's allocations with their progress",
            access: .member(.people, scopes: [.read]),
            response: .json([AllocationJSON].self, under: "allocations")
        ) { _, context in
            try await store.labeling.allocations(in: context.project, maxPast: Self.maxPast, at: .now).map(
                AllocationJSON.init)
        }

        Endpoint(
            .post, "projects/:project/allocations", name: "create_allocation",
            summary: "Reserve tasks for people or for a skill",
            access: .member(.people, scopes: [.manage]),
            body: .json(AllocationDraft.self),
            response: .json(AllocationJSON.self, status: .created)
        ) { _, context, draft in
            let terms = try draft.validatedTerms(now: .now)
            return try await AllocationJSON(
                store.labeling.allocate(
                    terms, to: Set(draft.people ?? []), in: context.project, by: context.user.id, at: .now))
        }

        Endpoint(
            .put, "projects/:project/allocations/:allocation/end", name: "end_allocation",
            summary: "End an allocation and return its tasks to the pool",
            access: .member(.people, scopes: [.manage]),
            response: .json(AllocationJSON.self)
        ) { _, context in
            try await setAllocation(isEnded: true, context)
        }

        Endpoint(
            .delete, "projects/:project/allocations/:allocation/end", name: "resume_allocation",
            summary: "Undo the ending of an allocation",
            access: .member(.people, scopes: [.manage]),
            response: .json(AllocationJSON.self)
        ) { _, context in
            try await setAllocation(isEnded: false, context)
        }

        Endpoint(
            .get, "projects/:project/skills", name: "list_skills",
            summary: "List the members who may answer tasks, with their skills",
            access: .member(.people, scopes: [.read]),
            response: .json([SkilledMemberJSON].self, under: "members")
        ) { _, context in
            try await store.labeling.skilledMembers(of: context.project).map(SkilledMemberJSON.init)
        }

        Endpoint(
            .put, "projects/:project/members/:user/skills", name: "set_skills",
            summary: "Replace a member's skills",
            access: .member(.people, scopes: [.manage]),
            body: .json(SkillsInput.self),
            response: .noContent
        ) { _, context, input in
            try await store.labeling.setSkills(
                Skill.names(input.skills), of: context.id("user"), in: context.project, by: context.user.id, at: .now)
        }
    }

    private func setAllocation(isEnded: Bool, _ context: MemberContext) async throws -> AllocationJSON {
        try await AllocationJSON(
            store.labeling.setAllocation(
                context.id("allocation"), isEnded: isEnded, in: context.project, by: context.user.id, at: .now))
    }
}

private struct SkillsInput: Decodable, Sendable {
    /// All of the member's skills. They replace the earlier ones.
    let skills: [String]
}
