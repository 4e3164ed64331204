import LabelServices
import LabelStore
import QuorumCore

/// An annotator's own work: what is left to do, their recent answers, and answers that experts return to them.
struct DeskService: Sendable {
    private static let maxRemarkLength = 2_000

    let store: LabelStore

    func pendingWork(of context: UserContext) async throws -> [PendingWork] {
        let projects = try await ProjectService(store: store).projects(
            of: context.user, tokenProject: context.principal.tokenProject)
        var work: [PendingWork] = []
        for (project, role) in projects {
            work.append(try await store.labeling.pendingWork(of: context.user.id, in: project.id, as: role, at: .now))
        }
        return work
    }

    /// - Parameter utcOffset: The annotator's time zone in minutes east of UTC, which determines when their day began.
    func history(of context: MemberContext, utcOffset: Int, limit: Int) async throws -> DeskHistory {
        let now = Timestamp.now
        let sinceMidnight = (now.milliseconds + Int64(utcOffset) * 60_000) % LocalDays.millisecondsPerDay
        return try await store.labeling.deskHistory(
            of: context.user.id, in: context.project,
            countingSince: Timestamp(milliseconds: now.milliseconds - sinceMidnight), limit: limit, at: now)
    }

    func returnAnswer(_ id: AnnotationID, remark: String, by context: MemberContext) async throws -> AnswerReturn {
        let remark = FieldRules.trimmed(try FieldRules.text(remark, field: "remark", maxLength: Self.maxRemarkLength))
        guard !remark.isEmpty else {
            throw DomainError.invalid("remark", "The remark is empty; tell the author what to change.")
        }
        return try await store.labeling.returnAnswer(
            id, in: context.project, remark: remark, by: context.user.id, at: .now)
    }

    func closeReturn(_ id: AnswerReturn.ID, by context: MemberContext) async throws {
        try await store.labeling.closeReturn(id, in: context.project, by: context.user.id, at: .now)
    }

    func answerRecord(
        of task: TaskID, for context: MemberContext
    ) async throws -> (answers: [UncountedAnswer], returns: [AnswerReturn]) {
        try await store.review.answerRecord(of: task, for: context.user.viewer)
    }

    func userNames() async throws -> UserNames { try await store.accounts.userNames() }
}
