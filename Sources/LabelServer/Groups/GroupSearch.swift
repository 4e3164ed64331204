import Consensus
import LabelServices
import LabelStore
import QuorumCore
import SemanticSimilarity
import ServiceRecords
import TextSimilarity

/// Finds similar tasks and proposes them as groups.
struct GroupSearch: Sendable {
    static let similarityRange = 0.5...1.0
    /// Allows 15% of the bytes to differ.
    static let defaultSimilarity = 0.85
    private static let defaultSimilarityByMeaning = 0.8
    private static let maxTasksPerSearch = 100_000

    let store: LabelStore
    private let lock = KeyedLock()

    /// Searches for groups among the unlabeled tasks that are not in a group yet.
    func propose(in id: ProjectID, _ draft: GroupSearchDraft, by expert: User) async throws -> GroupSearchJSON {
        let basis = try FieldRules.choice(draft.basis, field: "basis", of: TaskGroup.Basis.self)
        let byMeaning = draft.byMeaning == true
        let similarity = draft.likeness ?? (byMeaning ? Self.defaultSimilarityByMeaning : Self.defaultSimilarity)
        guard Self.similarityRange.contains(similarity) else {
            throw DomainError.invalid(
                "likeness",
                "The field \"likeness\" is \(similarity); use 0.5 to 1, where 1 groups only identical texts.")
        }
        let project = try await store.projects.project(id)
        if basis == .text, !project.form.fieldsInMetadata.isEmpty, project.form.fields.contains(where: \.type.isFile) {
            throw DomainError.invalid(
                "basis", "Tasks with recordings or images can only be grouped by their answers.")
        }
        let dependsOnWording = project.questions.contains {
            $0.isVoted && ($0.kind.hasTextPair || $0.hasWords || $0.each != nil || $0.question.needsContent)
        }
        if byMeaning, basis != .text || dependsOnWording {
            throw DomainError.invalid(
                "by_meaning",
                "Only texts that are classified or rated can be grouped by meaning; leave out \"by_meaning\".")
        }
        // Fetch one extra task to detect whether the limit cuts the search short.
        let candidates = try await store.review.groupCandidates(in: id, by: basis, limit: Self.maxTasksPerSearch + 1)
        let compared = Array(candidates.prefix(Self.maxTasksPerSearch))
        // Only free text can be similar without being equal.
        let isText = basis == .text || project.form.plainKind == .transcription
        let normalisation = project.form.plainQuestion?.matching.normalisation ?? project.policy.normalisation
        // Run one search at a time, because each keeps a core busy for seconds.
        let clusters = try await lock.withLock("search") {
            try await blocking { () -> (groups: [[Int]], isPartial: Bool) in
                var isPartial = false
                func similar(_ texts: [String]) -> [[Int]] {
                    if byMeaning {
                        return RewordedTexts.groups(of: texts, minSimilarity: similarity, maxGroupSize: maxGroupSize)
                    }
                    let keys = texts.map {
                        isText
                            ? AnswerKey.key(
                                for: basis == .text ? $0 : project.form.mainValue(in: $0) ?? $0, kind: .transcription,
                                normalisation: normalisation)
                            : project.key(of: $0)
                    }
                    let found = SimilarTexts.groups(
                        of: keys, minSimilarity: isText ? similarity : 1, maxGroupSize: maxGroupSize)
                    isPartial = isPartial || found.isPartial
                    return found.groups
                }
                var groups = similar(compared.map(\.text))
                // Each field must be similar too, or a long shared passage would hide different questions about it.
                for field in 0..<(compared.first?.fields.count ?? 0) {
                    groups = groups.flatMap { group -> [[Int]] in
                        let texts = group.map { compared[$0].fields[field] }
                        return Set(texts).count == 1 ? [group] : similar(texts).map { part in part.map { group[$0] } }
                    }
                }
                return (groups, isPartial)
            }
        }
        let taskGroups = clusters.groups.map { indices in indices.map { compared[$0].task } }
        let created = try await store.review.propose(taskGroups, by: basis, in: id, requestedBy: expert.id, at: .now)
        return GroupSearchJSON(
            groups: created, compared: compared.count,
            isPartial: clusters.isPartial || candidates.count > compared.count)
    }
}
