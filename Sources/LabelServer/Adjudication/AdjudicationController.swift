import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// Expert review of contested tasks, and corrections of settled ones.
struct AdjudicationController: Controller {
    let tag = APITag.adjudication
    let store: LabelStore

    private let limit = QueryParameter.limit(max: 100, default: 20)
    private let after = QueryParameter.after(TaskID.self, noun: "task")
    /// Lists no other task than this one.
    private let task = QueryParameter.optionalInteger("task", in: 1...Int.max)

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/adjudication", name: "list_contested_tasks",
            summary: "List the contested tasks awaiting your decision",
            access: .member(.adjudicate, scopes: [.read, .annotate]),
            query: [after, limit, task],
            response: .json(AdjudicationQueueJSON.self)
        ) { request, context in
            let (limit, after) = try (request[limit], request[after])
            let only = try request[task].map { TaskID(Int64($0)) }
            let project = try await store.projects.project(context.project)
            // Having seen the answers, the expert can no longer answer these tasks as an annotator.
            let tasks = try await store.review.contestedTasks(
                in: project.id, for: context.user.viewer, after: only.map { TaskID($0.value - 1) } ?? after,
                through: only, limit: limit)
            let remaining = try await store.review.contestedCount(in: project.id)
            return try await AdjudicationQueueJSON(
                tasks, of: project, limit: limit, remaining: remaining, names: store.accounts.userNames())
        }

        Endpoint(
            .get, "projects/:project/adjudications", name: "list_adjudications",
            summary: "List your decisions, newest first",
            access: .member(.adjudicate, scopes: [.read, .annotate]),
            query: [limit],
            response: .json([AdjudicationJSON].self, under: "adjudications")
        ) { request, context in
            let limit = try request[limit]
            // Throws if the project does not exist.
            let project = try await store.projects.project(context.project)
            let history = try await store.review.adjudications(in: project.id, by: context.user.viewer, limit: limit)
            let names = try await store.accounts.userNames()
            let undoable = try await store.review.undoable(history)
            return history.map { AdjudicationJSON($0, names: names, canUndo: undoable.contains($0.id)) }
        }

        Endpoint(
            .post, "tasks/:task/adjudication", name: "adjudicate_task",
            summary: "Decide a contested task or request more answers to it, or discard any task",
            access: .member(.adjudicate, via: .task, scopes: [.annotate]),
            body: .json(AdjudicationDraft.self),
            response: .json(AdjudicationOutcomeJSON.self, status: .created)
        ) { _, context, draft in
            try await json(
                store.review.adjudicate(context.id("task"), by: context.user.id, draft.validated(), at: .now))
        }

        Endpoint(
            .post, "tasks/:task/corrections", name: "correct_label",
            summary: "Correct a settled task's label",
            access: .member(.adjudicate, via: .task, scopes: [.annotate]),
            body: .json(CorrectionDraft.self),
            response: .json(AdjudicationOutcomeJSON.self, status: .created)
        ) { _, context, draft in
            let correction = try DecisionRules.correction(draft.label, errors: draft.errors, note: draft.note)
            return try await json(
                store.review.correct(
                    context.id("task"), from: draft.replaces.text, correction, by: context.user.id, at: .now))
        }

        Endpoint(
            .get, "tasks/:task/decisions", name: "get_label_history",
            summary: "Get a task's label with all decisions and corrections",
            access: .member(.results, via: .task, scopes: [.read]),
            response: .json(LabelHistoryJSON.self)
        ) { _, context in
            // The history shows labels, so the reader can no longer answer the task as an annotator.
            let history = try await store.review.labelHistory(of: context.id("task"), for: context.user.viewer)
            return LabelHistoryJSON(history, names: try await store.accounts.userNames())
        }

        Endpoint(
            .delete, "adjudications/:adjudication", name: "undo_adjudication",
            summary: "Undo a decision or a correction",
            access: .member(.adjudicate, via: .adjudication, scopes: [.annotate]),
            response: .json(AdjudicationOutcomeJSON.self)
        ) { _, context in
            try await json(store.review.undoAdjudication(context.id("adjudication"), by: context.user.id, at: .now))
        }
    }

    private func json(_ outcome: AdjudicationOutcome) async throws -> AdjudicationOutcomeJSON {
        AdjudicationOutcomeJSON(outcome, names: try await store.accounts.userNames())
    }
}
