import HTTPTypes
import Hummingbird
import QuorumCore

/// Expert review of contested tasks, and corrections of settled ones.
struct AdjudicationController: Controller {
    let tag = APITag.adjudication
    let adjudication: AdjudicationService

    private let limit = QueryParameter.limit(max: 100, default: 20)
    private let after = QueryParameter.after(TaskID.self, noun: "task")

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/adjudication", name: "list_contested_tasks",
            summary: "List the contested tasks awaiting your decision",
            access: .member(.adjudicate, scopes: [.read, .annotate]),
            query: [after, limit],
            response: .json(AdjudicationQueueJSON.self)
        ) { request, context in
            let limit = try request[limit]
            let (project, tasks, remaining) = try await adjudication.queue(
                in: context.project, for: context.user, after: request[after], limit: limit)
            return try await AdjudicationQueueJSON(
                tasks, of: project, limit: limit, remaining: remaining, names: adjudication.userNames())
        }

        Endpoint(
            .get, "projects/:project/adjudications", name: "list_adjudications",
            summary: "List your decisions, newest first",
            access: .member(.adjudicate, scopes: [.read, .annotate]),
            query: [limit],
            response: .json([AdjudicationJSON].self, under: "adjudications")
        ) { request, context in
            let history = try await adjudication.history(in: context.project, of: context.user, limit: request[limit])
            let names = try await adjudication.userNames()
            return history.map { AdjudicationJSON($0, names: names) }
        }

        Endpoint(
            .post, "tasks/:task/adjudication", name: "adjudicate_task",
            summary: "Decide or discard a contested task, or request more answers",
            access: .member(.adjudicate, via: .task, scopes: [.annotate]),
            body: .json(AdjudicationDraft.self),
            response: .json(AdjudicationOutcomeJSON.self, status: .created)
        ) { _, context, draft in
            let outcome = try await adjudication.adjudicate(context.id("task"), draft, by: context.user)
            return AdjudicationOutcomeJSON(outcome, names: try await adjudication.userNames())
        }

        Endpoint(
            .post, "tasks/:task/corrections", name: "correct_label",
            summary: "Correct a settled task's label",
            access: .member(.adjudicate, via: .task, scopes: [.annotate]),
            body: .json(CorrectionDraft.self),
            response: .json(AdjudicationOutcomeJSON.self, status: .created)
        ) { _, context, draft in
            let outcome = try await adjudication.correct(context.id("task"), draft, by: context.user)
            return AdjudicationOutcomeJSON(outcome, names: try await adjudication.userNames())
        }

        Endpoint(
            .get, "tasks/:task/decisions", name: "get_label_history",
            summary: "Get a task's label with all decisions and corrections",
            access: .member(.results, via: .task, scopes: [.read]),
            response: .json(LabelHistoryJSON.self)
        ) { _, context in
            let history = try await adjudication.labelHistory(of: context.id("task"), for: context.user)
            return LabelHistoryJSON(history, names: try await adjudication.userNames())
        }

        Endpoint(
            .delete, "adjudications/:adjudication", name: "undo_adjudication",
            summary: "Undo a decision or a correction",
            access: .member(.adjudicate, via: .adjudication, scopes: [.annotate]),
            response: .json(AdjudicationOutcomeJSON.self)
        ) { _, context in
            let outcome = try await adjudication.undo(context.id("adjudication"), by: context.user)
            return AdjudicationOutcomeJSON(outcome, names: try await adjudication.userNames())
        }
    }
}
