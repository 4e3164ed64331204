import LabelServices
import LabelStore
import QuorumCore

/// Serves a random sample of settled labels to reviewers, to estimate how many labels are wrong.
struct SpotCheckService: Sendable {
    static let maxSkippedTasks = 1_000
    private static let lease = Duration.seconds(30 * 60)

    let store: LabelStore

    func results(of project: ProjectID) async throws -> SpotCheckResults {
        try await store.review.spotCheckResults(of: project)
    }

    func setShare(_ share: Double, in project: ProjectID, by manager: User) async throws {
        guard (0...1).contains(share) else {
            throw DomainError.invalid("share", "The field \"share\" is \(share); use a fraction from 0 to 1.")
        }
        try await store.review.setSpotCheckShare(share, in: project, by: manager.id, at: .now)
    }

    /// Reserves checks for the reviewer, who thereby sees the answers to their tasks.
    func lease(
        in project: ProjectID, to reviewer: User, skipping skipped: [TaskID]
    ) async throws -> (Project, [LeasedSpotCheck]) {
        guard skipped.count <= Self.maxSkippedTasks else {
            throw DomainError.invalid(
                "skip", "There are \(skipped.count) tasks to skip; list at most \(Self.maxSkippedTasks).")
        }
        let now = Timestamp.now
        let checks = try await store.review.leaseSpotChecks(
            in: project, to: reviewer.id, skipping: Set(skipped), until: now.advanced(by: Self.lease), at: now)
        return (try await store.projects.project(project), checks)
    }

    func record(_ draft: SpotCheckDraft, of task: TaskID, by reviewer: User) async throws -> SpotCheck {
        let correction = try draft.correction.map {
            try AdjudicationService.validatedCorrection($0.label, errors: $0.errors, note: $0.note)
        }
        return try await store.review.recordSpotCheck(
            of: task, seeing: draft.label.text, correction: correction, by: reviewer.id, at: .now)
    }

    func undo(checkOf task: TaskID, by expert: User) async throws {
        let now = Timestamp.now
        try await store.review.undoSpotCheck(
            of: task, by: expert.id, leasingUntil: now.advanced(by: Self.lease), at: now)
    }

    func userNames() async throws -> UserNames { try await store.accounts.userNames() }
}

/// A reviewer's finding, before validation.
struct SpotCheckDraft: Decodable, Sendable {
    struct Correction: Decodable, Sendable {
        let label: AnswerText
        /// The project's error categories that apply.
        let errors: [String]?
        let note: String?
    }

    /// The label that the reviewer saw. The request fails if the task has another one by now.
    let label: AnswerText
    /// Omitted if the label is right.
    let correction: Correction?
}
