import Consensus
import LabelServices
import LabelStore
import QuorumCore
import TextSimilarity

/// Groups similar tasks and applies experts' actions to the groups.
struct GroupService: Sendable {
    static let similarityRange = 0.5...1.0
    /// Allows 15% of the bytes to differ.
    static let defaultSimilarity = 0.85
    private static let maxTasksPerSearch = 100_000

    let store: LabelStore
    private let lock = KeyedLock()

    init(store: LabelStore) {
        self.store = store
    }

    func groups(
        in id: ProjectID, state: TaskGroup.State?, after: TaskGroupID?, limit: Int, for expert: User
    ) async throws -> (Project, [GroupSummary]) {
        let groups = try await store.review.groups(in: id, state: state, after: after, limit: limit, for: expert.viewer)
        return (try await store.projects.project(id), groups)
    }

    /// A group with one page of its tasks.
    func group(
        _ id: TaskGroupID, in project: ProjectID, after: TaskID?, limit: Int, for expert: User
    ) async throws -> (Project, TaskGroup, [TaskDetail]) {
        let (group, tasks) = try await store.review.group(
            id, in: project, after: after, limit: limit, for: expert.viewer)
        return (try await store.projects.project(project), group, tasks)
    }

    /// Searches for groups among the unlabeled tasks that are not in a group yet.
    func propose(
        in id: ProjectID, _ draft: GroupSearchDraft, by expert: User
    ) async throws -> (groups: [TaskGroupID], compared: Int, isPartial: Bool) {
        let basis = try FieldRules.choice(draft.basis, field: "basis", of: TaskGroup.Basis.self)
        let similarity = draft.likeness ?? Self.defaultSimilarity
        guard Self.similarityRange.contains(similarity) else {
            throw DomainError.invalid(
                "likeness",
                "The field \"likeness\" is \(similarity); use 0.5 to 1, where 1 groups only identical texts.")
        }
        let project = try await store.projects.project(id)
        // Fetch one extra task to detect whether the limit cuts the search short.
        let candidates = try await store.review.groupCandidates(in: id, by: basis, limit: Self.maxTasksPerSearch + 1)
        let compared = Array(candidates.prefix(Self.maxTasksPerSearch))
        // Only free text can be similar without being equal.
        let isText = basis == .text || project.kind.answerShape == .text
        let normalisation = project.policy.normalisation
        // Run one search at a time, because each keeps a core busy for seconds.
        let clusters = try await lock.withLock("search") {
            try await blocking {
                let texts = compared.map {
                    isText ? AnswerKey.key(for: $0.text, kind: .transcription, normalisation: normalisation) : $0.text
                }
                return SimilarTexts.groups(
                    of: texts, minSimilarity: isText ? similarity : 1, maxGroupSize: maxGroupSize)
            }
        }
        let taskGroups = clusters.groups.map { indices in indices.map { compared[$0].task } }
        let created = try await store.review.propose(taskGroups, by: basis, in: id, requestedBy: expert.id, at: .now)
        return (created, compared.count, clusters.isPartial || candidates.count > compared.count)
    }

    func apply(
        _ draft: GroupActionDraft, to id: TaskGroupID, in project: ProjectID, by expert: User
    ) async throws -> GroupOutcome {
        try await store.review.applyGroupAction(
            to: id, in: project, by: expert.id, Self.validatedAction(draft), at: .now)
    }

    func history(of project: ProjectID, limit: Int, for expert: User) async throws -> [GroupActionRecord] {
        try await store.review.groupActions(in: project, for: expert.viewer, limit: limit)
    }

    func undo(_ action: GroupActionID, in project: ProjectID, by expert: User) async throws -> GroupOutcome {
        try await store.review.undoGroupAction(action, in: project, by: expert.id, at: .now)
    }

    func userNames() async throws -> UserNames { try await store.accounts.userNames() }

    private static func validatedAction(_ draft: GroupActionDraft) throws -> GroupAction {
        try validateIDs(draft.tasks, field: "tasks")
        try validateIDs(draft.groups, field: "groups")
        let label = try draft.label.map { try AdjudicationService.validatedLabel($0.text) }
        let errors = try AdjudicationService.validatedErrors(draft.errors)
        let operation: GroupAction.Operation =
            switch try FieldRules.choice(draft.action, field: "action", of: GroupActionRecord.Action.self) {
            case .confirm: .confirm
            case .dissolve: .dissolve
            case .remove: .remove(draft.tasks ?? [])
            case .split: .split(draft.tasks ?? [])
            case .merge: .merge(draft.groups ?? [])
            // A missing label fails validation like an empty one.
            case .settle: .settle(try label ?? AdjudicationService.validatedLabel(""), errors: errors)
            }
        return GroupAction(
            operation, revision: draft.revision,
            note: try AdjudicationService.validatedNote(draft.note))
    }

    private static func validateIDs<Entity>(_ ids: [Identifier<Entity>]?, field: String) throws {
        if let invalid = ids?.first(where: { $0.value < 1 }) {
            throw DomainError.invalid(field, "The field \"\(field)\" contains \(invalid); IDs start at 1.")
        }
    }
}
