import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import LabelWorker
import QuorumCore
import ServiceRecords

/// Searching a project's tasks, and downloading the matches.
struct TaskSearchController: Controller {
    private enum Direction: String, CaseIterable, Sendable { case asc, desc }

    let tag = APITag.labeling
    let search: TaskSearchService
    let data: DataDirectory

    private let filters = TaskFilterParameters()
    private let sort = QueryParameter.choice("sort", of: TaskOrder.Key.self).ignoringEmptyValue
    private let sortColumn = QueryParameter.string("sort_column")
    private let sortQuestion = QueryParameter.string("sort_question")
    private let direction = QueryParameter.choice("order", of: Direction.self).ignoringEmptyValue
    private let showModel = QueryParameter.string("show_model")
    private let showAnnotator = QueryParameter.optionalInteger("show_annotator", in: 1...Int.max)
    private let after = QueryParameter.string("after")
    private let limit = QueryParameter.limit(max: 500, default: 100)
    private let tasks = QueryParameter.string("tasks")
    private let format = QueryParameter.choice("format", of: TaskDownload.Format.self)
    private let separator = QueryParameter.choice("separator", of: TaskDownload.Separator.self)

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/task-search", name: "search_tasks",
            summary: "Filter and sort a project's tasks",
            access: .member(.results, scopes: [.read]),
            query: filters.all + [
                sort, sortColumn, direction, after, limit, showModel, showAnnotator, sortQuestion,
            ],
            response: .json(TaskRowPageJSON.self)
        ) { request, context in
            let filter = try filters.filter(of: request)
            let page = try await search.search(
                filter.validated(), order: order(of: request), after: cursor(of: request), limit: request[limit],
                revealing: filter.reveal == true, predictions: predictions(of: request, filter), for: context)
            let annotator = try request[showAnnotator].map { UserID(Int64($0)) }
            let names = try await search.store.accounts.userNames()
            let project = try await search.store.projects.project(context.project)
            return TaskRowPageJSON(
                tasks: page.tasks.map {
                    TaskRowJSON($0, of: project.form, names: names, for: context.user.id, showing: annotator)
                        .withQuestions(of: $0.detail, in: project)
                },
                next: page.next?.description)
        }

        Endpoint(
            .get, "projects/:project/task-search/counts", name: "count_tasks",
            summary: "Count the tasks that match a filter, by state",
            access: .member(.results, scopes: [.read]),
            query: filters.all,
            response: .json([String: Int].self, under: "counts")
        ) { request, context in
            ProgressJSON.counts(
                try await search.counts(
                    filters.filter(of: request).validated(), in: context.project, for: context.user.viewer))
        }

        Endpoint(
            .get, "projects/:project/task-search/choices", name: "list_task_filter_choices",
            summary: "List the imported columns, sources, annotators and models that tasks can be filtered by",
            access: .member(.results, scopes: [.read]),
            response: .json(TaskFilterChoicesJSON.self)
        ) { _, context in
            TaskFilterChoicesJSON(try await search.store.review.filterChoices(in: context.project))
        }

        Endpoint(
            .get, "projects/:project/task-search/download", name: "download_tasks",
            summary: "Download the tasks that match a filter as CSV, JSON Lines or the imported table with its labels",
            access: .member(.results, scopes: [.read]),
            query: filters.all + [format, separator],
            response: .file("*/*")
        ) { request, context in
            try await download(request, context)
        }

        Endpoint(
            .get, "projects/:project/task-search/table-summary", name: "summarize_table",
            summary: "Count the rows of the labeled table, and the texts that CSV or Excel cannot keep as they are",
            access: .member(.results, scopes: [.read]),
            response: .json(TableSummaryJSON.self)
        ) { _, context in
            try await downloads(matching: TaskFilterJSON(), for: context).summary()
        }

        Endpoint(
            .get, "projects/:project/task-numbers", name: "get_task_numbers",
            summary: "Get the numbers that the pages show for tasks, by their IDs",
            access: .member(.results, scopes: [.read]),
            query: [tasks],
            response: .json([String: Int].self, under: "numbers")
        ) { request, context in
            let ids = try TaskFilterParameters.parseTasks(request[tasks] ?? "")
            let numbers = try await search.store.review.numbers(of: ids, in: context.project)
            return Dictionary(uniqueKeysWithValues: numbers.map { (String($0.key.value), $0.value) })
        }
    }

    private func order(of request: Request) throws -> TaskOrder {
        let column = try request[sortColumn]
        let key = try request[sort] ?? (column == nil ? .id : .column)
        guard (key == .column) == (column != nil) else {
            throw DomainError.invalid("sort_column", "To sort by an imported column, give only \"sort_column\".")
        }
        let question = try request[sortQuestion] ?? filters.filter(of: request).question
        return TaskOrder(by: key, column: column ?? "", question: question, descending: try request[direction] == .desc)
    }

    /// The predictions to list. `show_model` wins if it names another model than `model`.
    private func predictions(of request: Request, _ filter: TaskFilterJSON) throws -> FoundPrediction.Request? {
        let judge = try filter.validatedModel()
        let shown = try request[showModel].map { try FieldRules.text($0, field: "show_model", maxLength: 1000) }
        if let shown, shown != judge { return .suggestions(of: shown) }
        return judge.map { .verdicts(of: $0) }
    }

    private func cursor(of request: Request) throws -> TaskCursor? {
        guard let text = try request[after] else { return nil }
        guard let cursor = TaskCursor(text) else {
            throw DomainError.invalid("after", "\"after\" must be a cursor, as returned in \"next\".")
        }
        return cursor
    }

    private func downloads(matching draft: TaskFilterJSON, for reader: MemberContext) async throws -> DownloadService {
        let filter = try draft.validated()
        let project = try await search.store.projects.project(reader.project)
        try filter.subject(in: project)
        try await search.store.review.requireComplete(filter, in: project.id)
        return DownloadService(
            search: search, data: data, reader: reader, project: project, filter: filter,
            isRevealing: draft.reveal == true, model: try draft.validatedModel(),
            names: try await search.store.accounts.userNames())
    }

    private func download(_ request: Request, _ context: MemberContext) async throws -> Response {
        let service = try await downloads(matching: filters.filter(of: request), for: context)
        let format = try request[self.format] ?? .csv
        let separator = try request[self.separator] ?? .comma
        // A page names the labeled table after its project, which it can only do if the header has no name.
        let name = "; filename=\"tasks-\(context.project).\(format.rawValue)\""
        let headers: HTTPFields = [
            .contentType: format.mediaType, .cacheControl: "no-store",
            .contentDisposition: "attachment" + (format.isLabeledTable ? "" : name),
        ]
        guard request.method != .head else { return Response(status: .ok, headers: headers) }
        return Response(status: .ok, headers: headers, body: try await service.body(as: format, separator: separator))
    }
}
