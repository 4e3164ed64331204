internal import DatasetReader
internal import FileHashing
package import LabelStore
package import QuorumCore
internal import ServiceRecords
package import TableIO

/// Reads a file's items without a project, with the identities and the validation that an import would give them.
package final class ItemTable {
    package let sha256: String
    /// What a model gets of each row. Nil if a form or the user chooses the columns.
    package let example: ExampleColumns?
    private let reader: any SynchronousItemReader

    /// - Parameter findsExample: Whether to look for the parts of an example beside its text.
    package init(_ path: String, form: Form, columns: ImportColumns, tables: TableOptions, findsExample: Bool) throws {
        var columns = columns
        columns.ignored.formUnion([.task, .label, .prediction, .scores])
        var project = Project(
            id: ProjectID(0), name: "", kind: form.kind, guidelines: "", labels: [],
            policy: try QuorumPolicy(agree: 1, max: 1), chunking: .default, createdAt: Timestamp(milliseconds: 0))
        project.form = form
        let input = ImportInput(path, options: tables, columns: columns)
        func context() -> ImportContext {
            let settings = ImportSettings(.items, columns: columns, tables: tables)
            return ImportContext(project: project, store: nil, settings: settings, pass: .check)
        }
        let question = findsExample ? form.bareQuestion : nil
        if let tool = input.tool(holding: .items) {
            let export = try ExportReader(
                TableReader.read(path, options: tables, threads: 1), from: tool, input, context())
            example = question.map { export.example(asking: $0) }
            reader = export
        } else {
            var options = tables
            options.format = try input.tableFormat()
            example = try question.map { question in
                let table = try TableStart(TableBatches(path, options: options), path: path).table
                let roles = FormColumns(table, form, columns).roles
                let pair = [roles.a, roles.b].compactMap { $0?.name }
                return ExampleColumns(in: table, text: roles.text?.name, pair: pair, asking: question)
            }
            if let text = example?.text { columns.text = text }
            reader = try TableItemReader(input, input.tableFormat(), context())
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
