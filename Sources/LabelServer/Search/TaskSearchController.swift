import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import NIOCore
import QuorumCore

/// Searching a project's tasks, and downloading the matches.
struct TaskSearchController: Controller {
    private enum Direction: String, CaseIterable, Sendable { case asc, desc }

    private static let downloadPageSize = 1024

    let tag = APITag.labeling
    let search: TaskSearchService

    private let filters = TaskFilterParameters()
    private let sort = QueryParameter.choice("sort", of: TaskOrder.Key.self).ignoringEmptyValue
    private let sortColumn = QueryParameter.string("sort_column")
    private let sortQuestion = QueryParameter.string("sort_question")
    private let direction = QueryParameter.choice("order", of: Direction.self).ignoringEmptyValue
    private let reveal = QueryParameter.choice("reveal", of: TaskFilterParameters.Switch.self)
    private let showModel = QueryParameter.string("show_model")
    private let showAnnotator = QueryParameter.optionalInteger("show_annotator", in: 1...Int.max)
    private let after = QueryParameter.string("after")
    private let limit = QueryParameter.limit(max: 500, default: 100)
    private let format = QueryParameter.choice("format", of: TaskDownload.Format.self)
    private let separator = QueryParameter.choice("separator", of: TaskDownload.Separator.self)

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/task-search", name: "search_tasks",
            summary: "Filter and sort a project's tasks",
            access: .member(.results, scopes: [.read]),
            query: filters.all + [
                sort, sortColumn, direction, reveal, after, limit, showModel, showAnnotator, sortQuestion,
            ],
            response: .json(TaskRowPageJSON.self)
        ) { request, context in
            let page = try await search.search(
                filters.filter(of: request).validated(), order: order(of: request), after: cursor(of: request),
                limit: request[limit], revealing: request[reveal] == .true,
                model: request[showModel].map { try FieldRules.text($0, field: "show_model", maxLength: 1000) },
                for: context)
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
            query: filters.all + [format, separator, reveal],
            response: .file("*/*")
        ) { request, context in
            try await download(request, context)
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

    private func cursor(of request: Request) throws -> TaskCursor? {
        guard let text = try request[after] else { return nil }
        guard let cursor = TaskCursor(text) else {
            throw DomainError.invalid("after", "\"after\" must be a cursor, as returned in \"next\".")
        }
        return cursor
    }

    /// Streams the matches in ID order, without private ones. Each page is recorded as seen before it is sent.
    private func download(_ request: Request, _ context: MemberContext) async throws -> Response {
        let filter = try filters.filter(of: request).validated()
        let revealing = try request[reveal] == .true
        let store = search.store
        let project = try await store.projects.project(context.project)
        try filter.subject(in: project)
        let columns = try await store.review.filterChoices(in: project.id).columns.filter {
            !project.form.fieldsInMetadata.map(\.name).contains($0)
        }
        let table = try await LabeledTable(store.sources.headers(in: project.id), imported: columns, of: project)
        let download = try TaskDownload(
            format: request[format] ?? .csv, separator: request[separator] ?? .comma, form: project.form,
            columns: columns, table: table)
        // A page names the labeled table after its project, which it can only do if the header has no name.
        let name = "; filename=\"tasks-\(context.project).\(download.format.rawValue)\""
        let headers: HTTPFields = [
            .contentType: download.format.mediaType, .cacheControl: "no-store",
            .contentDisposition: "attachment" + (download.format == .table ? "" : name),
        ]
        guard request.method != .head else { return Response(status: .ok, headers: headers) }
        let names = try await search.store.accounts.userNames()
        let body = ResponseBody { writer in
            var (pending, cursor) = (download.header, TaskCursor?.none)
            repeat {
                let page = try await search.search(
                    filter, order: TaskOrder(), after: cursor, limit: Self.downloadPageSize, revealing: revealing,
                    isBulk: true, for: context)
                let withheld = try await store.labeling.privateTasks(among: page.tasks.map(\.detail.task.id))
                let tasks = page.tasks.filter { !withheld.contains($0.detail.task.id) }
                let partial = try await store.review.partialLabels(
                    of: download.format == .table ? tasks.map(\.detail) : [], in: project, for: context.user.viewer)
                pending += try await blocking { try download.lines(of: tasks, partialLabels: partial, names: names) }
                if !pending.isEmpty { try await writer.write(ByteBuffer(bytes: pending)) }
                (pending, cursor) = ([], page.next)
            } while cursor != nil
            try await writer.finish(nil)
        }
        return Response(status: .ok, headers: headers, body: body)
    }
}
