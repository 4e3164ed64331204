import Hummingbird
import LabelServices
import LabelStore
import NIOCore
import QuorumCore

/// Reads the tasks of one download a page at a time.
struct DownloadService: Sendable {
    private static let pageSize = 1024

    let search: TaskSearchService
    let reader: MemberContext
    let project: Project
    let filter: TaskFilter
    let isRevealing: Bool
    let names: UserNames

    func body(as format: TaskDownload.Format, separator: TaskDownload.Separator) async throws -> ResponseBody {
        let download = try await layout(format, separator: separator)
        let workbook = format == .xlsx ? try WorkbookWriter(header: download.table.names) : nil
        return ResponseBody { writer in
            var pending = download.header
            var cursor = TaskCursor?.none
            repeat {
                let (rows, next) = try await page(of: download, after: cursor)
                pending += try await blocking { try workbook?.append(rows) ?? download.lines(of: rows) }
                if !pending.isEmpty { try await writer.write(ByteBuffer(bytes: pending)) }
                pending = []
                cursor = next
            } while cursor != nil
            if let workbook { try await writer.write(ByteBuffer(bytes: workbook.finish())) }
            try await writer.finish(nil)
        }
    }

    func summary() async throws -> TableSummaryJSON {
        let download = try await layout(.table, separator: .comma)
        var summary = TableSummaryJSON(header: download.table.names)
        var cursor = TaskCursor?.none
        repeat {
            let (rows, next) = try await page(of: download, after: cursor)
            summary.add(rows)
            cursor = next
        } while cursor != nil
        return summary
    }

    private func layout(_ format: TaskDownload.Format, separator: TaskDownload.Separator) async throws -> TaskDownload {
        let store = search.store
        let columns = try await store.review.filterChoices(in: project.id).columns.filter {
            !project.form.fieldsInMetadata.map(\.name).contains($0)
        }
        let table = try await LabeledTable(
            store.sources.headers(in: project.id), imported: columns, of: project,
            hasModelLabels: store.statistics.modelLabelCount(in: project.id) > 0)
        return TaskDownload(format: format, separator: separator, form: project.form, columns: columns, table: table)
    }

    /// The next matches in ID order, without private ones. They are recorded as seen.
    private func page(
        of download: TaskDownload, after cursor: TaskCursor?
    ) async throws -> (rows: [[JSONValue]], next: TaskCursor?) {
        let store = search.store
        let page = try await search.search(
            filter, order: TaskOrder(), after: cursor, limit: Self.pageSize, revealing: isRevealing, isBulk: true,
            for: reader)
        let withheld = try await store.labeling.privateTasks(among: page.tasks.map(\.detail.task.id))
        let tasks = page.tasks.filter { !withheld.contains($0.detail.task.id) }
        let partial = try await store.review.partialLabels(
            of: download.format.isLabeledTable ? tasks.map(\.detail) : [], in: project, for: reader.user.viewer)
        return (try await blocking { try download.rows(of: tasks, partialLabels: partial, names: names) }, page.next)
    }
}
