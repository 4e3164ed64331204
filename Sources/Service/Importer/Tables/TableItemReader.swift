internal import DatasetReader
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords
internal import TableIO

/// Reads items from a table with one row per item, prediction or annotation.
final class TableItemReader: SynchronousItemReader {
    /// One batch of the file, and its rows that are not yet converted.
    private struct Batch {
        let table: Table
        let form: FormColumns
        let metadata: ItemMetadata
        let exclusions: ExcludedAnswers
        var rows: Range<Int>

        var columns: ItemColumns { form.roles }
    }

    private enum Source {
        case file(TableBatches)
        /// A file that is not a table, as one. The table is nil once it has been read.
        case converted(Table?, format: String)
        case chats(ChatTables)
    }

    private var source: Source
    private let fields: ItemFields
    /// The file is read in larger batches, and converting a whole one would keep the consumer waiting.
    private let batchSize = Importer.batchSize
    /// The zero-based row in the whole file. An `index` is a row of the current batch.
    private var row = 0
    private var batch: Batch?
    private var sourcePredictions: [SourcePrediction] = []
    private var resolver: OptionResolver?
    private var times = TimestampReader()
    private var repeats = RepeatedContents()
    /// Whether the rows have the form's fields. A later batch may lack those that are empty in it.
    private var fillsForm = false
    private(set) var account = ImportAccount()
    private(set) var header: [HeaderColumn] = []

    init(_ input: ImportInput, _ format: TableFormat, _ context: ImportContext) throws(TableError) {
        var options = context.settings.tables
        options.format = format
        options.displayName = input.name
        source = .file(try TableBatches(input.path, options: options))
        fields = ItemFields(path: input.path, project: context.project, settings: context.settings)
        resolver = OptionResolver(fields, store: context.store)
    }

    /// - Parameter format: the name of the format that the table was made from.
    init(_ table: Table, named format: String, _ input: ImportInput, _ context: ImportContext) {
        source = .converted(table, format: format)
        fields = ItemFields(path: input.path, project: context.project, settings: context.settings)
        resolver = OptionResolver(fields, store: context.store)
    }

    init(_ chats: ChatTables, _ input: ImportInput, _ context: ImportContext) {
        source = .chats(chats)
        fields = ItemFields(path: input.path, project: context.project, settings: context.settings)
        resolver = OptionResolver(fields, store: context.store)
    }

    private var keepsTable: Bool { fields.settings.keepsTable && fields.settings.subject == .items }

    nonisolated(nonsending) func next() async throws -> [ImportedItem]? {
        guard var items = try nextItems() else {
            for note in resolver?.notes ?? [] { account.note(note) }
            return nil
        }
        try await resolver?.resolve(&items)
        return items
    }

    func nextItems() throws(ImportError) -> [ImportedItem]? {
        guard var batch = try nextBatch() else { return nil }
        let rows = batch.rows.prefix(batchSize)
        batch.rows = batch.rows.dropFirst(batchSize)
        self.batch = batch
        var items: [ImportedItem] = []
        items.reserveCapacity(batchSize)
        for index in rows {
            defer { row += 1 }
            // Skip empty rows, which spreadsheets leave at the end.
            guard !batch.table.isEmpty(row: index) else { continue }
            account.records += 1
            do {
                if let item = try item(batch, index) { items.append(item) }
            } catch {
                guard case .chats(let chats) = source, chats.isRenumbered, let trace = batch.columns.id?.cell(index)
                else { throw error }
                throw ImportError(error.code, error.path, "trace \(trace): \(error.message)")
            }
        }
        return items
    }

    func takeSourcePredictions() -> [SourcePrediction] {
        defer { sourcePredictions = [] }
        return sourcePredictions
    }

    func preview() throws -> ImportPreview {
        switch source {
        case .file(let batches): return ImportPreview(try TableStart(batches, path: fields.path), fields.settings)
        case .converted(let table, let format):
            return ImportPreview(TableStart(whole: table ?? Table(columns: [])), format: format, fields.settings)
        case .chats(let chats):
            let start = try TableStart(chats, path: fields.path)
            var preview = ImportPreview(start, fields.settings)
            // The other columns of a span describe the call, and are nothing to show to annotators.
            if chats.isGrouped, let column = start.table[chats.column] {
                preview.form = FormProposal(Table(columns: [column]))
            }
            return preview
        }
    }

    private func nextTable() throws(ImportError) -> Table? {
        do throws(TableError) {
            switch source {
            case .converted(let table, let format):
                source = .converted(nil, format: format)
                return table
            case .file(let batches): return try batches.next()
            case .chats(let chats):
                if let table = try chats.next() { return table }
                account.leftOut.notes += chats.omissions.lines
                source = .converted(nil, format: "")
                return nil
            }
        } catch {
            throw ImportError(error)
        }
    }

    private func item(_ batch: Batch, _ index: Int) throws(ImportError) -> ImportedItem? {
        if keepsTable { return try tableRow(batch, index) }
        if fields.settings.subject == .annotations, let reason = batch.exclusions.reason(index) {
            account.leftOut.add(.answer, row: row, reason)
            return nil
        }
        let columns = batch.columns
        guard fields.settings.subject == .predictions, let file = batch.form.file(at: index) else {
            return try plainItem(batch, index)
        }
        let isItem = fields.project.medium != .audio && batch.form.namesItem(at: index)
        let item = isItem ? try plainItem(batch, index) : nil
        do {
            sourcePredictions.append(
                try fields.sourcePrediction(batch.form.answer(index), for: file, columns, index, item: item, row: row))
            return nil
        } catch {
            // An item's `start` and `end` may mean something else, such as dates.
            guard let item else { throw error }
            return item
        }
    }

    /// The item for a row of a table that is kept whole.
    private func tableRow(_ batch: Batch, _ index: Int) throws(ImportError) -> ImportedItem? {
        let columns = batch.columns
        guard fields.project.form.fields.count > 1 || batch.form.cells(index).values.contains(where: { !$0.isBlank })
        else {
            account.leftOut.add(.record, row: row, "no text")
            return nil
        }
        let item = try plainItem(batch, index)
        return columns.id?.cell(index) == nil ? item.with(repeats.distinct(item.reference)) : item
    }

    /// The rest of the current batch, or else the next batch.
    private func nextBatch() throws(ImportError) -> Batch? {
        if let batch, !batch.rows.isEmpty { return batch }
        guard let table = try nextTable() else { return nil }
        let names = fields.settings.columns
        let subject = fields.settings.subject
        let form = FormColumns(table, fields.project.form, names)
        let columns = form.roles
        fillsForm =
            form.form.medium == .text && form.missingField == nil
            || fillsForm && (subject == .items || !form.fields.isEmpty)
        if row == 0 { try check(form, table) }
        if subject == .annotations, let at = columns.at { times.study(at) }
        form.addUses(answersAs: columns.label == nil || form.form.mainQuestion != nil ? subject.use : nil, to: &account)
        columns.addUses(in: table, for: subject, of: form.form, to: &account)
        for note in table.notes
        where [.part, .skippedLines].contains(note.code) && !account.leftOut.notes.contains(note.reason) {
            account.leftOut.notes.append(note.reason)
        }
        for note in table.notes where note.reportsStrayQuotes { account.note(note.reason) }
        if keepsTable {
            let known = Set(header.map(\.name))
            header += table.columns.filter { !$0.isBinary }.map {
                form.header(of: $0.name)
            }.filter { !known.contains($0.name) }
        }
        var usedColumns =
            keepsTable ? Set(header.filter { $0.role != nil }.map(\.name)) : columns.names(of: fields.settings.subject)
        usedColumns.formUnion(form.names(withAnswers: subject != .items))
        return Batch(
            table: table, form: form, metadata: ItemMetadata(table, without: usedColumns),
            exclusions: ExcludedAnswers(table.without(form.names(withAnswers: true))), rows: 0..<table.rowCount)
    }

    /// Reports a missing column as such, instead of as an empty field in the first row.
    private func check(_ form: FormColumns, _ table: Table) throws(ImportError) {
        let names = fields.settings.columns
        let columns = form.roles
        try form.checkChoices(names, in: table, at: fields.path)
        let answers = form.questions.first?.value ?? columns.label
        let label = names.specified(.label) ?? form.form.named.questions.first?.name ?? names.label
        var needed: [(name: String, column: Column?)] =
            switch fields.settings.subject {
            case .items: []
            case .gold: [(label, answers)]
            case .predictions: [(label, answers ?? columns.scores)]
            case .annotations where !columns.perAnnotator.isEmpty: []
            case .annotations where fields.settings.transcripts.annotator != nil: [(label, answers)]
            case .annotations: [(label, answers), (names.annotator, columns.annotator)]
            }
        let refersToTasks = [columns.id, columns.taskReference, columns.source, columns.sourceSHA256].contains {
            $0 != nil
        }
        if !fillsForm, fields.settings.subject == .items || !refersToTasks {
            guard let missing = form.missingField else { throw fields.missingRecording }
            needed.append((names.column(of: missing, in: form.form), nil))
        }
        for (name, column) in needed where column == nil {
            throw ImportError(missingColumn: name, in: table, path: fields.path)
        }
    }

    /// Nil if the row only refers to an item.
    private func content(_ batch: Batch, _ index: Int) throws(ImportError) -> ImportedContent? {
        guard fillsForm else { return nil }
        return try fields.content(
            cells: batch.form.cells(index), group: batch.columns.group?.cell(index),
            metadata: batch.metadata.json(index), row: row)
    }

    private func plainItem(_ batch: Batch, _ index: Int) throws(ImportError) -> ImportedItem {
        let columns = batch.columns
        let content = try self.content(batch, index)
        var given: String? { batch.form.answer(index) }
        let id = columns.id?.cell(index)
        let number = try id == nil ? fields.taskNumber(columns.taskNumber?.cell(index), row: row) : nil
        var item = ImportedItem(
            row: row,
            reference: try fields.reference(
                id: id, task: columns.task?.cell(index), number: number, content: content, row: row),
            content: content)
        item.statedNumber = number
        // A text is compared with the task's own.
        if case .task = item.reference { item.hasOnlyTaskID = number == nil && content == nil }
        var names: ImportColumns { fields.settings.columns }
        switch fields.settings.subject {
        case .items:
            let label = columns.prediction?.cell(index)
            let scores = columns.scores?.cell(index)
            if label != nil || scores != nil {
                try addPrediction(label, scores, names.prediction, columns, index, to: &item)
            }
        case .predictions:
            try addPrediction(given, columns.scores?.cell(index), names.label, columns, index, to: &item)
        case .gold: item.gold = try fields.answer(given, row, names.label)
        case .annotations where !columns.perAnnotator.isEmpty:
            for column in columns.perAnnotator {
                guard let answer = column.cell(index), !answer.isEmpty else { continue }
                item.annotations.append(
                    ImportedAnnotation(
                        annotator: try fields.annotator(column.name, row),
                        answer: try fields.answer(answer, row, column.name)))
            }
        case .annotations:
            item.annotations = [
                try fields.annotation(
                    annotator: columns.annotator?.cell(index) ?? fields.settings.transcripts.annotator, answer: given,
                    at: try timestamp(columns.at?.cell(index)), row: row)
            ]
        }
        return item
    }

    private func addPrediction(
        _ label: String?, _ scores: String?, _ field: String, _ columns: ItemColumns, _ index: Int,
        to item: inout ImportedItem
    ) throws(ImportError) {
        // The row's task is known without its words, so a list of another kind is no reason to refuse it.
        let words = try? fields.words(columns.words?.cell(index), of: fields.transcript(in: label), row: row)
        let prediction = try fields.prediction(
            label: label, score: columns.score?.cell(index), scores: scores, model: columns.model?.cell(index),
            words: words?.confidences() ?? [], reason: columns.reason?.cell(index), labelField: field, row: row)
        item.predictions = [prediction]
        if let words, !words.isEmpty { item.timings = [words.timing(in: fields.transcript(in: label))] }
    }

    private func timestamp(_ text: String?) throws(ImportError) -> Timestamp? {
        guard let text else { return nil }
        do {
            return try times.timestamp(text)
        } catch {
            let problem: Message =
                switch error {
                case .notATime: "\"\(text)\" is not a time such as 2026-03-01T12:00:00Z"
                case .ambiguous: "\"\(text)\" may begin with the day or the month; write dates as 2026-03-01 12:00"
                }
            throw fields.error(row, fields.settings.columns.at, problem)
        }
    }
}
