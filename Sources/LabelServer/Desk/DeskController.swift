import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// What is left for a person to do, their recent answers, and answers that do not count.
struct DeskController: Controller {
    let tag = APITag.labeling
    let store: LabelStore

    private static let maxRemarkLength = 2_000

    /// The caller's time zone, in minutes east of UTC.
    private let utcOffset = QueryParameter.integer("utc_offset", in: -720...840, default: 0)
    private let limit = QueryParameter.limit(max: 50, default: 10)

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "work", name: "list_pending_work",
            summary: "Count what there is for you to do in each of your projects",
            access: .user(scopes: [.read, .annotate]),
            response: .json([PendingWorkJSON].self, under: "projects")
        ) { _, context in
            var work: [PendingWorkJSON] = []
            for (project, role) in try await store.projects(visibleTo: context.principal) {
                let pending = try await store.labeling.pendingWork(
                    of: context.user.id, in: project.id, as: role, at: .now)
                work.append(PendingWorkJSON(pending))
            }
            return work
        }

        Endpoint(
            .get, "projects/:project/desk", name: "get_desk",
            summary: "List your recent answers and the remarks on them",
            access: .member(.label, scopes: [.read, .annotate]),
            query: [utcOffset, limit],
            response: .json(DeskJSON.self)
        ) { request, context in
            let now = Timestamp.now
            let sinceMidnight =
                try (now.milliseconds + Int64(request[utcOffset]) * 60_000) % LocalDays.millisecondsPerDay
            let history = try await store.labeling.deskHistory(
                of: context.user.id, in: context.project,
                countingSince: Timestamp(milliseconds: now.milliseconds - sinceMidnight), limit: request[limit], at: now
            )
            return DeskJSON(history, of: context.user.id)
        }

        Endpoint(
            .get, "projects/:project/tasks-left", name: "count_tasks_left",
            summary: "Count the tasks that you can still answer",
            access: .member(.label, scopes: [.read, .annotate]),
            response: .json(TasksLeftJSON.self)
        ) { _, context in
            let (count, hasGold) = try await store.labeling.tasksLeft(
                for: context.user.id, in: context.project, limit: TasksLeftJSON.maxCount, at: .now)
            return TasksLeftJSON(count, hasGold: hasGold, for: context.role)
        }

        Endpoint(
            .post, "projects/:project/annotations/:annotation/return", name: "return_answer",
            summary: "Send an answer back to its author with a remark",
            access: .member(.adjudicate, scopes: [.annotate]),
            body: .json(ReturnDraft.self),
            response: .json(AnswerRecordJSON.Return.self, status: .created)
        ) { _, context, draft in
            let remark = FieldRules.trimmed(
                try FieldRules.text(draft.remark, field: "remark", maxLength: Self.maxRemarkLength))
            guard !remark.isEmpty else {
                throw DomainError.invalid("remark", "The remark is empty; tell the author what to change.")
            }
            let returned = try await store.labeling.returnAnswer(
                context.id("annotation"), in: context.project, remark: remark, by: context.user.id, at: .now)
            return AnswerRecordJSON.Return(returned, names: try await store.accounts.userNames())
        }

        Endpoint(
            .delete, "projects/:project/remarks/:remark", name: "dismiss_remark",
            summary: "Mark a remark on one of your answers as read",
            access: .member(.label, scopes: [.annotate]),
            response: .noContent
        ) { _, context in
            try await store.labeling.closeReturn(
                context.id("remark"), in: context.project, by: context.user.id, at: .now)
        }

        Endpoint(
            .get, "tasks/:task/uncounted-answers", name: "list_uncounted_answers",
            summary: "List a task's late, corrected, withdrawn and returned answers",
            access: .member(.results, via: .task, scopes: [.read]),
            response: .json(AnswerRecordJSON.self)
        ) { _, context in
            let (answers, returns) = try await store.review.answerRecord(
                of: context.id("task"), for: context.user.viewer)
            return AnswerRecordJSON(answers, returns: returns, names: try await store.accounts.userNames())
        }
    }
}

private struct ReturnDraft: Decodable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["remark": .nonEmptyString]

    /// What to tell the answer's author.
    let remark: String
}
