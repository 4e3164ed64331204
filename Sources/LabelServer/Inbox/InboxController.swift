import Consensus
import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// The list of all that waits for a reviewer. It holds no answer, so reading it keeps the reviewer blind.
struct InboxController: Controller {
    private enum Truth: String, CaseIterable, Sendable { case `true`, `false` }

    let tag = APITag.adjudication
    let store: LabelStore

    private let kind = QueryParameter.choice("kind", of: InboxItem.Kind.self).ignoringEmptyValue
    private let question = QueryParameter.string("question")
    private let annotator = QueryParameter.string("annotator")
    private let settled = QueryParameter.choice("settled", of: Truth.self)
    /// Task IDs, separated by commas.
    private let skip = QueryParameter.string("skip")
    private let after = QueryParameter.string("after")
    private let limit = QueryParameter.limit(max: 100, default: 50)

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/inbox", name: "list_inbox",
            summary: "List the flags, contested tasks, groups and spot checks that wait for you, without answers",
            access: .member(.adjudicate, scopes: [.read, .annotate]),
            query: [kind, question, annotator, settled, skip, after, limit],
            response: .json(InboxPageJSON.self)
        ) { request, context in
            let project = try await store.projects.project(context.project)
            let limit = try request[limit]
            let page = try await store.review.inbox(
                of: context.user.id, in: project.id, matching: filter(of: request, in: project),
                after: request[after].map(InboxPageJSON.key), limit: limit, at: .now)
            return InboxPageJSON(page, form: project.form, limit: limit)
        }
    }

    private func filter(of request: Request, in project: Project) throws -> InboxFilter {
        var filter = InboxFilter()
        if let kind = try request[kind] { filter.kinds = [kind] }
        filter.listsFinishedGroups = try request[settled] == .true
        filter.annotator = try request[annotator].map { try FieldRules.text($0, field: "annotator", maxLength: 1000) }
        for id in try request[skip]?.split(separator: ",") ?? [] {
            filter.skippedChecks.insert(
                TaskID(Int64(try FieldRules.integer(parsing: String(id), field: "skip", in: 1...Int.max))))
        }
        if let name = try request[question] {
            guard let form = project.question as? FormQuestion, form.form.questions.contains(where: { $0.name == name })
            else { throw DomainError.invalid("question", "The project has no question \"\(name)\".") }
            filter.isWanted = { detail in
                let policy = project.policy.allowing(detail.task.maxAnswers, extraAgree: detail.extraAgree)
                return QuestionStandingJSON.all(of: form, in: detail, policy: policy)[name]?.state == .contested
            }
        }
        if filter.annotator != nil || filter.isWanted != nil { filter.kinds.removeAll { $0 != .contested } }
        return filter
    }
}
