internal import Consensus
internal import DatasetReader
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords
internal import TableIO

/// Imports another tool's export. What does not fit the project is left out and counted, so that one bad record does
/// not fail the import.
final class ExportReader: SynchronousItemReader {
    private let export: ToolExport
    /// The name of the format.
    private let format: String
    private let store: LabelStore?
    private let fields: ItemFields
    /// What the records call each field of the form.
    private let sources: [String: String]
    private let recordings: RecordingIndex
    private let isWhole: Bool
    private let encodingNotes: [Message]
    private var converter: RecordConverter
    private var remaining: ArraySlice<ExportedRecord>
    private var recordingAnswers: [RecordingAnswer] = []
    private var repeats = RepeatedContents()
    /// The number of items whose ID the project has for another text.
    private var renamed = 0

    /// - Parameters:
    ///   - format: by default the tool's name.
    ///   - isWhole: false if the table is only the start of the file.
    init(
        _ table: Table, from tool: LabelingTool, named format: String? = nil, _ input: ImportInput,
        _ context: ImportContext, recordings: RecordingIndex = RecordingIndex([]), isWhole: Bool = true
    ) throws(ImportError) {
        let settings = context.settings
        guard !tool.namesAnnotators || [.items, .annotations].contains(settings.subject) else {
            throw ImportError(
                "usage", input.path,
                "it is \(tool.title), which is imported as items, with the answers and predictions it holds; leave "
                    + "\"\(settings.subject.rawValue)\" out, or give a table")
        }
        let (columns, format) = (settings.columns, format ?? tool.rawValue)
        let fields = ItemFields(path: input.path, project: context.project, settings: settings)
        let form = context.project.form
        let export: ToolExport
        let mapping: FormMapping
        do {
            var choices = ToolExport.Choices(
                id: columns.specified(.id), text: columns.ofForm["text"] ?? columns.specified(.text),
                annotator: columns.specified(.annotator),
                question: columns.specified(.label))
            choices.keepsOriginals = FormMapping.needsOriginals(form)
            export = try ToolExport(table, of: tool, choices)
            let readsAnswers = !context.isPreview && !columns.ignored.contains(.label)
            mapping = try FormMapping(of: export, to: form, chosen: columns.ofForm, readsAnswers: readsAnswers)
        } catch {
            throw ImportError("invalid", input.path, field: error.field, error.message)
        }
        let fileAnnotator = tool == .doccano ? DoccanoLayout.annotator(ofFile: input.name) : nil
        converter = RecordConverter(export, mapping, fields, annotator: fileAnnotator ?? format, model: format)
        sources = form.fields.reduce(into: [:]) { sources, field in
            let detected = export.fields.text.flatMap {
                form.role(of: field.name) == .text && form[field: $0] == nil ? $0 : nil
            }
            sources[field.name] = detected ?? columns.column(of: field, in: form)
        }
        self.export = export
        self.format = format
        self.fields = fields
        self.recordings = recordings
        self.isWhole = isWhole
        encodingNotes = table.notes.filter { $0.code == .encoding }.map(\.reason)
        store = context.store
        remaining = export.records[...]
        if !context.isPreview { try checkNames() }
    }

    private var form: Form { fields.project.form }

    private var areRecordings: Bool { fields.project.medium.map { $0 == .audio } ?? export.fields.areRecordings }

    /// Fails at once instead of leaving out every record.
    private func checkNames() throws(ImportError) {
        let (known, columns) = (export.questions.map(\.name), fields.settings.columns)
        if let question = form.questions.first(where: { columns.ofForm[$0.name].map(known.contains) == false }) {
            throw ImportError(
                "missing_column", fields.path, field: question.name,
                "nobody answered a question of that name; the file has answers from \(known.joined(separator: ", "))")
        }
        // The prompt of a pair is optional.
        let needed = areRecordings ? [] : form.fields.dropFirst(form.hasPair ? 1 : 0).compactMap { sources[$0.name] }
        let chosen = export.fields.text == nil ? [columns.specified(.text)].compactMap(\.self) : []
        guard let first = export.records.first,
            let missing = (chosen + needed).first(where: { name in
                export.records.allSatisfy { $0.value(named: name) == nil }
            })
        else { return }
        let problem: Message =
            "the task's data has no such field; its fields are: \(export.fields.all.joined(separator: ", "))"
        guard missing != columns.text else {
            throw fields.error(first.row, missing, "\(problem). Specify which one holds the text")
        }
        throw ImportError("missing_column", fields.path, field: missing, problem)
    }

    var account: ImportAccount {
        var account = converter.account
        account.records = export.rowCount
        for row in export.foreignRows {
            account.leftOut.add(.record, row: row, "not a record of \(export.tool.title)")
        }
        for note in encodingNotes + export.notes { account.note(note) }
        if renamed > 0 {
            account.note(
                "\(renamed) of the file's IDs belong to other texts in the project, so these records are separate items"
            )
        }
        return account
    }

    func preview() -> ImportPreview {
        ImportPreview(export, format: format, for: store == nil ? nil : fields.project, fields.settings, isWhole)
    }

    /// Finds the parts of an example among the fields of the first records.
    func example(asking question: QuestionSettings) -> ExampleColumns {
        let records = export.records.prefix(Importer.batchSize).map(\.data)
        let names = Set(records.flatMap(\.keys)).subtracting(export.questions.map(\.name)).sorted()
        let columns = names.map { name in
            Column(name: name, storage: .utf8(UTF8Column(records.map { $0[name]?.cell ?? "" })))
        }
        let pair = question.kind.pairColumns.compactMap { sources[$0] }
        return ExampleColumns(in: Table(columns: columns), text: sources["text"], pair: pair, asking: question)
    }

    func takeRecordingAnswers() -> [RecordingAnswer] {
        defer { recordingAnswers = [] }
        return recordingAnswers
    }

    /// A tool numbers its records anew in each installation, so an ID may already stand for another text.
    nonisolated(nonsending) func next() async throws -> [ImportedItem]? {
        guard let items = nextItems() else { return nil }
        guard let store, fields.settings.columns.specified(.id) == nil else { return items }
        let project = fields.project.id
        let bare = items.map { ImportedItem(row: $0.row, reference: $0.reference, content: nil) }
        let known = try await store.sources.rowsOfExisting(bare, in: project)
        guard !known.isEmpty else { return items }
        let taken = known.subtracting(try await store.sources.rowsOfExisting(items, in: project))
        renamed += taken.count
        return items.map { item in
            guard taken.contains(item.row), case .item(let id) = item.reference, let content = item.content else {
                return item
            }
            let suffix = ItemFields.digest(of: content).prefix(6).hexadecimal
            return item.with(.item("\(id)-\(suffix)"))
        }
    }

    func nextItems() -> [ImportedItem]? {
        guard !remaining.isEmpty else { return nil }
        defer { remaining = remaining.dropFirst(Importer.batchSize) }
        guard areRecordings else { return remaining.prefix(Importer.batchSize).compactMap(item) }
        for record in remaining.prefix(Importer.batchSize) {
            guard let recording = recording(of: record) else { continue }
            var shown: ImportedContent?
            if case let cells = cells(of: record), cells.count > 1 {
                // Without them, only the answers that need no field are valid.
                shown = try? fields.content(cells: cells, group: nil, metadata: nil, row: record.row)
            }
            recordingAnswers += converter.answers(of: record, about: recording, with: shown)
        }
        return []
    }

    private func recording(of record: ExportedRecord) -> UploadedFile? {
        let matches = export.fields.locations(in: record.data).map { recordings.find($0) }
        if let file = matches.lazy.compactMap(\.file).first { return file }
        var reason: Message = matches.first?.problem ?? "its data names no file"
        if fields.project.medium == nil, let text = export.fields.text, !export.fields.recordings.contains(text) {
            reason = "\(reason); \(option: .text, text) imports the texts instead"
        }
        converter.leaveOut(record, reason)
        return nil
    }

    private func cells(of record: ExportedRecord) -> [String: JSONTree] {
        var cells = sources.compactMapValues(record.value(named:))
        if fields.settings.columns.ignored.contains(.text), form.role(of: "text") != nil { cells["text"] = nil }
        if let chat = form.firstChat { cells[chat] = record.continuing(cells[chat]) }
        return export.tool == .labelStudio ? LabelStudioItem.shown(cells, in: form) : cells
    }

    private func item(_ record: ExportedRecord) -> ImportedItem? {
        let columns = fields.settings.columns
        var data = record.data
        func take(_ name: String?) -> String? { name.flatMap { data.removeValue(forKey: $0) }.map(\.cell) }
        let cells = cells(of: record)
        for field in cells.keys { _ = take(sources[field]) }
        if form.role(of: "text") != nil, let text = cells["text"]?.text, export.fields.isFileAddress(text) {
            converter.leaveOut(
                record, "the export has only the address of a file, not its text; put the texts into the export")
            return nil
        }
        let group = columns.ignored.contains(.group) ? nil : take(columns.group)
        // A flat export does not tell its answers from its other fields.
        for control in converter.mapping.controls.values { data[control] = nil }
        do {
            let content = try fields.content(
                cells: cells, group: group, metadata: ItemMetadata.json(data), row: record.row)
            let prefix = export.tool == .labelStudio && columns.specified(.id) == nil ? "label-studio-" : ""
            let id = columns.ignored.contains(.id) ? nil : record.id.map { prefix + $0 }
            let reference = try fields.reference(id: id, task: nil, content: content, row: record.row)
            var item = ImportedItem(
                row: record.row, reference: id == nil ? repeats.distinct(reference) : reference, content: content)
            converter.addAnswers(of: record, to: &item)
            return item
        } catch {
            converter.leaveOut(
                record, form.fields.count == 1 ? error.message : "\(error.field ?? "a field"): \(error.message)")
            return nil
        }
    }
}
