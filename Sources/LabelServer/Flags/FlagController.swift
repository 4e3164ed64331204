import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore

/// Flags, questions and comments about tasks. These endpoints never return an answer.
struct FlagController: Controller {
    private enum State: String, CaseIterable, Sendable { case open, resolved }
    private enum Author: String, CaseIterable, Sendable { case me }

    let tag = APITag.labeling
    let flags: FlagService

    private let state = QueryParameter.choice("state", of: State.self)
    private let author = QueryParameter.choice("author", of: Author.self)
    private let before = QueryParameter.before
    private let limit = QueryParameter.limit(max: 100, default: 25)

    var endpoints: [Endpoint] {
        Endpoint(
            .post, "tasks/:task/flags", name: "flag_task",
            summary: "Flag a task, or ask a question about it",
            access: .member(.label, via: .task, scopes: [.annotate]),
            body: .json(FlagDraft.self),
            response: .json(FlagJSON.self, status: .created)
        ) { _, context, draft in
            try await json(flags.flag(context.id("task"), as: draft.reason, note: draft.note, by: context))
        }

        Endpoint(
            .get, "tasks/:task/notes", name: "list_task_notes",
            summary: "List the comments that experts shared with everybody who answers a task",
            access: .member(.see, via: .task, scopes: [.read, .annotate]),
            response: .json([FlagJSON.Comment].self, under: "notes")
        ) { _, context in
            let comments = try await flags.sharedComments(on: context.id("task"), for: context)
            guard !comments.isEmpty else { return [] }
            let names = try await flags.userNames()
            return comments.map { FlagJSON.Comment($0, names: names) }
        }

        Endpoint(
            .get, "projects/:project/flags", name: "list_flags",
            summary: "List your flags, or everybody's if you may settle tasks",
            access: .member(.label, scopes: [.read, .annotate]),
            query: [state, author, before, limit],
            response: .json(FlagPageJSON.self)
        ) { request, context in
            let limit = try request[limit]
            let page = try await flags.flags(
                isResolved: request[state].map { $0 == .resolved }, onlyOwn: request[author] == .me,
                before: request[before], limit: limit, for: context)
            return try await FlagPageJSON(page, limit: limit, names: flags.userNames())
        }

        Endpoint(
            .post, "projects/:project/flags/:flag/comments", name: "comment_on_flag",
            summary: "Comment on a flag",
            access: .member(.label, scopes: [.annotate]),
            body: .json(CommentDraft.self),
            response: .json(FlagJSON.self, status: .created)
        ) { _, context, draft in
            try await json(
                flags.comment(draft.text, on: context.id("flag"), isShared: draft.shared ?? false, by: context))
        }

        Endpoint(
            .put, "projects/:project/flags/:flag/resolution", name: "resolve_flag",
            summary: "Mark a flag as resolved",
            access: .member(.adjudicate, scopes: [.annotate]),
            response: .json(FlagJSON.self)
        ) { _, context in
            try await json(flags.setFlag(context.id("flag"), isResolved: true, by: context))
        }

        Endpoint(
            .delete, "projects/:project/flags/:flag/resolution", name: "reopen_flag",
            summary: "Reopen a flag",
            access: .member(.adjudicate, scopes: [.annotate]),
            response: .json(FlagJSON.self)
        ) { _, context in
            try await json(flags.setFlag(context.id("flag"), isResolved: false, by: context))
        }
    }

    private func json(_ flag: TaskFlag) async throws -> FlagJSON {
        FlagJSON(flag, names: try await flags.userNames())
    }
}

private struct FlagDraft: Decodable, Sendable {
    let reason: TaskFlag.Reason
    /// Required for the reasons `question` and `other`.
    let note: String?
}

private struct CommentDraft: Decodable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["text": .nonEmptyString]

    let text: String
    /// Whether to show the comment to everybody who answers the task. The default is false.
    let shared: Bool?
}
