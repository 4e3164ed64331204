internal import DatasetReader
internal import FileHashing
package import LabelStore
package import QuorumCore
package import TableIO

/// Reads a file's items without a project, with the identities and the validation that an import would give them.
package final class ItemTable {
    package let sha256: String
    private let reader: any SynchronousItemReader

    package init(_ path: String, form: Form, columns: ImportColumns, tables: TableOptions) throws {
        var columns = columns
        columns.ignored.formUnion([.label, .prediction, .scores])
        var project = Project(
            id: ProjectID(0), name: "", kind: form.kind, guidelines: "", labels: [],
            policy: try QuorumPolicy(agree: 1, max: 1), chunking: .default, createdAt: Timestamp(milliseconds: 0))
        project.form = form
        let input = ImportInput(path, options: tables, columns: columns)
        let settings = ImportSettings(.items, columns: columns, tables: tables)
        let context = ImportContext(project: project, store: nil, settings: settings, pass: .check)
        if let tool = input.tool(holding: .items) {
            reader = try ExportReader(TableReader.read(path, options: tables, threads: 1), from: tool, input, context)
        } else {
            reader = try TableItemReader(input, input.tableFormat(), context)
        }
        sha256 = try Importer.digest(of: path).hexadecimal
    }

    /// The records of another tool's export that were skipped so far because they are no items, a line per reason.
    package var skippedRecords: [Message] { reader.account.leftOut.only(.record).lines }

    /// Returns the next batch, or nil at the end.
    package func next() throws(ImportError) -> [ImportedItem]? { try reader.nextItems() }
}

extension ImportedContent {
    /// Whether the row named a group. Otherwise, `group` is derived from the text.
    package var hasOwnGroup: Bool { group != ItemFields.defaultGroup(text, pair) }
}
