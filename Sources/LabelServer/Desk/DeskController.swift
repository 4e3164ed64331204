import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore

/// What is left for a person to do, their recent answers, and answers that do not count.
struct DeskController: Controller {
    let tag = APITag.labeling
    let desk: DeskService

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
            try await desk.pendingWork(of: context).map(PendingWorkJSON.init)
        }

        Endpoint(
            .get, "projects/:project/desk", name: "get_desk",
            summary: "List your recent answers and the remarks on them",
            access: .member(.label, scopes: [.read, .annotate]),
            query: [utcOffset, limit],
            response: .json(DeskJSON.self)
        ) { request, context in
            let history = try await desk.history(of: context, utcOffset: request[utcOffset], limit: request[limit])
            return DeskJSON(history, of: context.user.id)
        }

        Endpoint(
            .post, "projects/:project/annotations/:annotation/return", name: "return_answer",
            summary: "Send an answer back to its author with a remark",
            access: .member(.adjudicate, scopes: [.annotate]),
            body: .json(ReturnDraft.self),
            response: .json(AnswerRecordJSON.Return.self, status: .created)
        ) { _, context, draft in
            let returned = try await desk.returnAnswer(context.id("annotation"), remark: draft.remark, by: context)
            return AnswerRecordJSON.Return(returned, names: try await desk.userNames())
        }

        Endpoint(
            .delete, "projects/:project/remarks/:remark", name: "dismiss_remark",
            summary: "Mark a remark on one of your answers as read",
            access: .member(.label, scopes: [.annotate]),
            response: .noContent
        ) { _, context in
            try await desk.closeReturn(context.id("remark"), by: context)
        }

        Endpoint(
            .get, "tasks/:task/uncounted-answers", name: "list_uncounted_answers",
            summary: "List a task's late, corrected, withdrawn and returned answers",
            access: .member(.results, via: .task, scopes: [.read]),
            response: .json(AnswerRecordJSON.self)
        ) { _, context in
            let (answers, returns) = try await desk.answerRecord(of: context.id("task"), for: context)
            return AnswerRecordJSON(answers, returns: returns, names: try await desk.userNames())
        }
    }
}

private struct ReturnDraft: Decodable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["remark": .nonEmptyString]

    let remark: String
}
