import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// Flags, questions and comments about tasks. These endpoints never return an answer.
struct FlagController: Controller {
    private enum State: String, CaseIterable, Sendable { case open, resolved }
    private enum Author: String, CaseIterable, Sendable { case me }

    let tag = APITag.labeling
    let store: LabelStore

    private static let maxCommentLength = 2_000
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
            let task = try await store.accessibleTask(of: context)
            let note = try Self.comment(draft.note ?? "", field: "note")
            if note.isEmpty, draft.reason == .question || draft.reason == .other {
                throw DomainError.invalid("note", "The note is empty; say what the matter is.")
            }
            return try await json(
                store.labeling.flag(
                    task, as: draft.reason, note: note.isEmpty ? nil : note, in: context.project, by: context.user.id,
                    at: .now), in: context.project)
        }

        Endpoint(
            .get, "tasks/:task/notes", name: "list_task_notes",
            summary: "List the comments that reviewers shared with everybody who answers a task",
            access: .member(.see, via: .task, scopes: [.read, .annotate]),
            response: .json([FlagJSON.Comment].self, under: "notes")
        ) { _, context in
            let comments = try await store.labeling.sharedComments(on: store.accessibleTask(of: context))
            guard !comments.isEmpty else { return [] }
            let names = try await store.accounts.userNames()
            return comments.map { FlagJSON.Comment($0, names: names) }
        }

        Endpoint(
            .get, "projects/:project/flags", name: "list_flags",
            summary: "List your flags, or everybody's if you may settle tasks",
            access: .member(.label, scopes: [.read, .annotate]),
            query: [state, author, before, limit],
            response: .json(FlagPageJSON.self)
        ) { request, context in
            let (limit, isResolved) = try (request[limit], request[state].map { $0 == .resolved })
            let listsOnlyOwn = try request[author] == .me || !context.role.may(.adjudicate)
            let flags = try await store.labeling.flags(
                in: context.project, by: listsOnlyOwn ? context.user.id : nil, isResolved: isResolved,
                before: request[before], limit: limit)
            let names = try await store.accounts.userNames()
            let form = try await store.projects.project(context.project).form
            return FlagPageJSON(
                flags: flags.map { FlagJSON($0, form: form, names: names) }, next: flags.last(ifFull: limit)?.id)
        }

        Endpoint(
            .get, "projects/:project/flags/:flag", name: "get_flag",
            summary: "Get a flag of yours, or anybody's if you may settle tasks",
            access: .member(.label, scopes: [.read, .annotate]),
            response: .json(FlagJSON.self)
        ) { _, context in
            try await json(accessibleFlag(of: context), in: context.project)
        }

        Endpoint(
            .post, "projects/:project/flags/:flag/comments", name: "comment_on_flag",
            summary: "Comment on a flag",
            access: .member(.label, scopes: [.annotate]),
            body: .json(CommentDraft.self),
            response: .json(FlagJSON.self, status: .created)
        ) { _, context, draft in
            let id = try await accessibleFlag(of: context).id
            let isShared = draft.shared ?? false
            if isShared, !context.role.may(.adjudicate) {
                throw DomainError.invalid("shared", "Only reviewers and managers can share a comment with everybody.")
            }
            let text = try Self.comment(draft.text, field: "text")
            guard !text.isEmpty else { throw DomainError.invalid("text", "The comment is empty; write one.") }
            return try await json(
                store.labeling.comment(
                    text, on: id, isShared: isShared, in: context.project, by: context.user.id, at: .now),
                in: context.project)
        }

        Endpoint(
            .put, "projects/:project/flags/:flag/resolution", name: "resolve_flag",
            summary: "Mark a flag as resolved",
            access: .member(.adjudicate, scopes: [.annotate]),
            response: .json(FlagJSON.self)
        ) { _, context in
            try await setFlag(isResolved: true, context)
        }

        Endpoint(
            .delete, "projects/:project/flags/:flag/resolution", name: "reopen_flag",
            summary: "Reopen a flag",
            access: .member(.adjudicate, scopes: [.annotate]),
            response: .json(FlagJSON.self)
        ) { _, context in
            try await setFlag(isResolved: false, context)
        }
    }

    private func accessibleFlag(of context: MemberContext) async throws -> TaskFlag {
        let flag = try await store.labeling.flag(context.id("flag"), in: context.project)
        guard flag.author == context.user.id || context.role.may(.adjudicate) else {
            throw DomainError.notFound("There is no flag \(flag.id).")
        }
        return flag
    }

    private func setFlag(isResolved: Bool, _ context: MemberContext) async throws -> FlagJSON {
        try await json(
            store.labeling.setFlag(
                context.id("flag"), isResolved: isResolved, in: context.project, by: context.user.id, at: .now),
            in: context.project)
    }

    private func json(_ flag: TaskFlag, in project: ProjectID) async throws -> FlagJSON {
        try await FlagJSON(flag, form: store.projects.project(project).form, names: store.accounts.userNames())
    }

    private static func comment(_ text: String, field: String) throws -> String {
        try FieldRules.trimmed(FieldRules.text(text, field: field, maxLength: maxCommentLength))
    }
}

private struct FlagDraft: Decodable, Sendable {
    let reason: TaskFlag.Reason
    /// Required for the reasons `question` and `other`.
    let note: String?
}

private struct CommentDraft: Decodable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["text": .nonEmptyString]

    /// The comment.
    let text: String
    /// Whether to show the comment to everybody who answers the task. The default is false.
    let shared: Bool?
}
