import LabelServices
import LabelStore
import QuorumCore

/// Reserves tasks for people or for a skill, and keeps the members' skills.
struct AllocationService: Sendable {
    /// The number of ended and overdue allocations that are listed.
    private static let maxPast = 50

    let store: LabelStore

    func allocations(in project: ProjectID) async throws -> [AllocationProgress] {
        try await store.labeling.allocations(in: project, maxPast: Self.maxPast, at: .now)
    }

    func allocate(_ draft: AllocationDraft, by manager: MemberContext) async throws -> AllocationProgress {
        let now = Timestamp.now
        return try await store.labeling.allocate(
            draft.validatedTerms(now: now), to: Set(draft.people ?? []), in: manager.project, by: manager.user.id,
            at: now)
    }

    func setAllocation(
        _ id: AllocationID, isEnded: Bool, by manager: MemberContext
    ) async throws -> AllocationProgress {
        try await store.labeling.setAllocation(id, isEnded: isEnded, in: manager.project, by: manager.user.id, at: .now)
    }

    func members(of project: ProjectID) async throws -> [SkilledMember] {
        try await store.labeling.skilledMembers(of: project)
    }

    func setSkills(_ skills: [String], of member: UserID, by manager: MemberContext) async throws {
        try await store.labeling.setSkills(
            Skill.names(skills), of: member, in: manager.project, by: manager.user.id, at: .now)
    }
}
