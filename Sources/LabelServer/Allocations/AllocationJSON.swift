import LabelServices
import LabelStore
import QuorumCore

/// Tasks that are reserved for people or for a skill. `AllocationDraft` documents the terms.
struct AllocationJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Allocation"

    struct Person: Codable, Sendable {
        let id: UserID
        /// The member's name.
        let name: String
        /// Their answers to the reserved tasks since the allocation began.
        let answers: Int
        /// Whether they still work on the allocation.
        let state: AllocationProgress.Person.State
    }

    let id: AllocationID
    /// Whether the tasks are still reserved and can be worked on.
    let state: AllocationProgress.State
    let basis: Allocation.Basis
    @Nullable var column: String?
    @Nullable var value: String?
    /// The source's file name, for the basis `source`.
    @Nullable var filename: String?
    @Nullable var maxTasks: Int?
    @Nullable var skill: String?
    @Nullable var quota: Int?
    @Nullable var dueAt: DateTime?
    let permanent: Bool
    let createdAt: DateTime
    /// When it was ended.
    @Nullable var endedAt: DateTime?
    /// The reserved tasks by state, without gold tasks.
    let tasks: [String: Int]
    /// The named people, or the members who have the skill.
    let people: [Person]

    init(_ progress: AllocationProgress) {
        let (allocation, terms) = (progress.allocation, progress.allocation.terms)
        id = allocation.id
        state = progress.state(at: .now)
        basis = terms.basis
        permanent = terms.isPermanent
        createdAt = allocation.createdAt.dateTime
        tasks = ProgressJSON.counts(progress.tasks)
        people = progress.people.map { Person(id: $0.id, name: $0.name, answers: $0.answers, state: $0.state) }
        column = terms.column
        value = terms.value
        filename = progress.filename
        maxTasks = terms.maxTasks
        skill = terms.skill
        quota = terms.quota
        dueAt = terms.dueAt?.dateTime
        endedAt = allocation.endedAt?.dateTime
    }
}

struct SkilledMemberJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "SkilledMember"

    let id: UserID
    /// The member's name.
    let name: String
    /// The skills that allocations can ask for.
    let skills: [String]

    init(_ member: SkilledMember) {
        id = member.id
        name = member.name
        skills = member.skills
    }
}
