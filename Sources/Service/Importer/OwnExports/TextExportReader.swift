internal import Consensus
internal import DatasetReader
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords
internal import TableIO

extension ImportFormat {
    static let textExport = ImportFormat(name: "quorum", title: "a Quorum export") { input, _ in
        (try? ExportFolder(input.path)) != nil || input.firstRows.map(ExportedColumns.matches) == true
    } open: { input, context in
        try TextExportReader(input, context)
    }
}

/// Reads the texts that `quorum export` wrote, from its folder or from one of its tables.
///
/// Each example keeps its group, metadata and split, and its label becomes an answer.
final class TextExportReader: ItemReader {
    /// Who gives the labels as answers, or as drafts.
    static let author = "quorum-export"

    private let context: ImportContext
    private let export: ExportFolder?
    private var files: ArraySlice<ExportedFile>
    private var current: OpenFile?
    private(set) var account = ImportAccount()

    private struct OpenFile {
        let batches: TableBatches
        let fields: ItemFields
        let split: Split?
        let escapesFormulas: Bool
        /// The number of rows in earlier batches.
        var rows = 0
    }

    init(_ input: ImportInput, _ context: ImportContext) throws {
        self.context = context
        do {
            export = try ExportFolder(input.path)
        } catch {
            throw ImportError(error.code, input.path, error.reason, isDiskFull: error.isDiskFull)
        }
        files = try export.map(ExportedFile.all)?[...] ?? [ExportedFile(input)]
    }

    nonisolated(nonsending) func next() async throws -> [ImportedItem]? {
        guard let (columns, file) = try nextBatch() else { return nil }
        let rows = (0..<columns.table.rowCount).filter { !columns.table.isEmpty(row: $0) }
        let known = try await context.store?.sources.tasks(
            from: rows.compactMap(columns.origin), in: context.project.id)
        try columns.form.checkChoices(context.settings.columns, in: columns.table, at: file.fields.path)
        guard context.project.medium != .audio else { throw file.fields.missingRecording }
        if file.rows == 0, let missing = columns.form.missingField {
            throw ImportError(
                "missing_column", file.fields.path, field: missing.name,
                "the export has no such column; name the form's fields as the exported project does")
        }
        columns.form.addUses(answersAs: context.settings.subject.use ?? "answers of \(Self.author)", to: &account)
        let answers = answerColumn(of: columns)
        let items = try rows.map { index in
            let task = known?.isEmpty == false ? columns.origin(index).flatMap { known?[$0] } : nil
            return try item(at: index, of: columns, answers: answers, in: file, known: task)
        }
        account.records += columns.table.rowCount
        if file.split != nil { account.note("the field \"split\" keeps each example's split for freezing") }
        return items
    }

    func preview() throws -> ImportPreview {
        guard let (columns, _) = try nextBatch() else {
            throw ImportError("empty", export?.folder ?? "the export", "there are no rows to import")
        }
        let table = columns.table
        let kind = columns.kind
        guard let answer = columns.answer else {
            return ImportPreview(TableStart(whole: table), format: ImportFormat.textExport.name, context.settings)
        }
        let shown = (["id", "text"] + kind.pairColumns + [answer.name, "group"]).compactMap { table[$0] }
        var roles: [ImportRole: String] = [.id: "id", .text: "text", .group: "group", .label: answer.name]
        if kind.hasTextPair {
            roles[.a] = "a"
            roles[.b] = "b"
        }
        var preview = ImportPreview(
            tool: ImportFormat.textExport.name, columns: shown.map(\.name),
            rows: (0..<table.rowCount).prefix(10).map { row in shown.map { $0.cell(row) ?? "" } }, roles: roles)
        let answers = (0..<table.rowCount).compactMap(answer.cell)
        let classes =
            export?.classes
            ?? Set(kind == .rating ? answers : answers.flatMap(QuestionSettings(kind: kind).question.labels)).sorted()
        var question = ImportPreview.Question(ExportedQuestion(name: answer.name), areRecordings: false)
        question.kinds = [kind.rawValue]
        question.labels = kind.hasLabels ? classes : []
        question.votes = 1
        question.answers = answers.count
        let points = kind == .rating ? classes.compactMap { Int($0) } : []
        if let min = points.min(), let max = points.max() { question.scale = .init(min: min, max: max) }
        preview.describe([question])
        preview.records = table.rowCount
        preview.isComplete = try nextBatch() == nil
        return preview
    }

    private func nextBatch() throws -> (ExportedColumns, OpenFile)? {
        do throws(TableError) {
            while true {
                if let file = current, let table = try file.batches.next() {
                    current?.rows += table.rowCount
                    guard
                        let columns = ExportedColumns(
                            table, for: context.project.form, chosen: context.settings.columns)
                    else { break }
                    return (columns, file)
                }
                guard let file = files.popFirst() else { return nil }
                current = OpenFile(
                    batches: try TableBatches(file.path, options: context.settings.tables),
                    fields: ItemFields(path: file.path, project: context.project, settings: context.settings),
                    split: file.split, escapesFormulas: file.escapesFormulas)
            }
        } catch {
            throw ImportError(error)
        }
        throw ImportError(
            "missing_column", current?.fields.path ?? "",
            "it lacks columns that every export of texts has; export the version again, or import the file as a table")
    }

    /// The column to take the labels from, or nil if they are not wanted or do not answer the project's question.
    private func answerColumn(of columns: ExportedColumns) -> Column? {
        account.note(
            "columns that describe the exported version are not kept: \(columns.unused.joined(separator: ", "))")
        let chosen = context.settings.columns
        let project = context.project
        let own = chosen.label == ImportColumns().label ? nil : columns.table[chosen.label]
        guard let question = project.form.plainQuestion, columns.form.questions[question.name] == nil else {
            return nil
        }
        guard let column = own ?? columns.answer else {
            account.note("the answers to its form are kept as metadata; \(option: .label) takes those to one question")
            return nil
        }
        if chosen.ignored.contains(.label) {
            account.leaveOut(field: column.name, "no column was chosen for the labels")
        } else if own == nil, question.kind != columns.kind {
            account.leaveOut(field: column.name, "it answers a \(columns.kind.rawValue) question, not the project's")
        } else {
            return column
        }
        return nil
    }

    /// - Parameter known: The task that the project has at the example's origin.
    private func item(
        at index: Int, of columns: ExportedColumns, answers: Column?, in file: OpenFile, known: ExportedTask?
    ) throws(ImportError) -> ImportedItem {
        let fields = file.fields
        let row = file.rows + index
        let settings = context.settings
        func cell(_ name: String) -> String? {
            columns.table[name]?.cell(index).map { file.escapesFormulas ? $0.withoutFormulaEscape : $0 }
        }
        func unescaped(_ value: JSONTree) -> JSONTree {
            file.escapesFormulas ? .string(value.cell.withoutFormulaEscape) : value
        }
        let metadata = columns.metadata(index, split: file.split)
        let content = try fields.content(
            cells: columns.form.cells(index).mapValues(unescaped), group: cell("group"), metadata: metadata, row: row)
        let task = known?.text == content.text ? known : nil
        let id = try fields.reference(id: cell("id"), task: nil, content: content, row: row)
        var item = ImportedItem(
            row: account.records + index, reference: task.map { .task($0.id) } ?? id,
            content: task == nil ? content : nil)
        let values = settings.columns.ignored.contains(.label) ? [:] : columns.form.answers(index)
        let names = answers.map { [$0.name] } ?? values.keys.sorted()
        guard let field = names.first else { return item }
        let label = try fields.answer(
            answers == nil ? JSONTree.object(values.mapValues(unescaped)).json : cell(field), row, field)
        func take(as use: Message) { for name in names { account.take(name, as: use) } }
        if settings.subject == .gold {
            take(as: "gold answers")
            item.gold = label
        } else if settings.subject == .predictions || settings.columns.prediction == field {
            take(as: "suggestions")
            item.predictions = [
                try fields.prediction(
                    label: label, score: nil, scores: nil, model: settings.model ?? Self.author, labelField: field,
                    row: row)
            ]
        } else if let settled = task?.label,
            settled
                == (try? context.project.question.canonical(
                    label, in: AnswerContext(of: content, purpose: .label)))
        {
            account.leftOut.add(.answer, row: item.row, "the project's task is already settled with it")
        } else {
            take(as: "answers of \(Self.author)")
            item.annotations = [try fields.annotation(annotator: Self.author, answer: label, at: nil, row: row)]
        }
        return item
    }
}
