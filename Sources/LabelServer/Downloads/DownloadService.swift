import Hummingbird
import LabelServices
import LabelStore
import LabelWorker
import NIOCore
import QuorumCore
import ServiceRecords

/// Reads the tasks of one download a page at a time.
struct DownloadService: Sendable {
    private static let pageSize = 1024
    /// Recording that a million tasks were seen takes a small part of this.
    private static let ampleFreeBytes: Int64 = 256 << 20

    let search: TaskSearchService
    let data: DataDirectory
    let reader: MemberContext
    let project: Project
    let filter: TaskFilter
    let isRevealing: Bool
    /// The model whose verdicts and reasons are added.
    let model: String?
    let names: UserNames

    /// Reading a page writes that its tasks were seen, and a failure after the header could only cut the file short. So the
    /// first page is read at once, and on a disk with little room all others are too.
    func body(as format: TaskDownload.Format, separator: TaskDownload.Separator) async throws -> ResponseBody {
        let download = try await layout(format, separator: separator)
        let workbook = format == .xlsx ? try WorkbookWriter(header: download.columnNames) : nil
        let first = try await page(of: download, after: nil)
        if try await blocking({ DiskSpace(at: data.path)?.freeBytes ?? .max }) < Self.ampleFreeBytes {
            var cursor = first.next
            while cursor != nil { cursor = try await page(of: download, after: cursor).next }
        }
        return ResponseBody { writer in
            var pending = download.header
            var current = first
            while true {
                pending += try await blocking { [rows = current.rows] in
                    try workbook?.append(rows) ?? download.lines(of: rows)
                }
                if !pending.isEmpty { try await writer.write(ByteBuffer(bytes: pending)) }
                pending = []
                guard let cursor = current.next else { break }
                current = try await page(of: download, after: cursor)
            }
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
        let headers = try await store.sources.headers(in: project.id)
        let numbers = format == .xlsx ? try await ImportedNumbers(of: headers, in: store.sources) : ImportedNumbers()
        let table = try await LabeledTable(
            headers, imported: columns, numbers: numbers, of: project,
            hasModelLabels: store.statistics.modelLabelCount(in: project.id) > 0)
        return TaskDownload(
            format: format, separator: separator, form: project.form, columns: columns, table: table,
            hasVerdicts: model != nil)
    }

    /// The next matches in ID order, without private ones. They are recorded as seen.
    private func page(
        of download: TaskDownload, after cursor: TaskCursor?
    ) async throws -> (rows: [[JSONTree]], next: TaskCursor?) {
        let store = search.store
        let page = try await search.search(
            filter, order: TaskOrder(), after: cursor, limit: Self.pageSize, revealing: isRevealing,
            predictions: model.map { .verdicts(of: $0) }, isBulk: true,
            for: reader)
        let withheld = try await store.labeling.privateTasks(among: page.tasks.map(\.detail.task.id))
        let tasks = page.tasks.filter { !withheld.contains($0.detail.task.id) }
        let partial = try await store.review.partialLabels(
            of: download.format.isLabeledTable ? tasks.map(\.detail) : [], in: project, for: reader.user.viewer)
        return (try await blocking { try download.rows(of: tasks, partialLabels: partial, names: names) }, page.next)
    }
}
