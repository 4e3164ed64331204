internal import MapReduce
internal import QuorumCore
internal import TableIO

/// Turns raw tables into a dataset: aligns columns, normalises values and detects roles, the same way for every
/// command, on one machine and in a distributed job.
///
/// Every round of a job reads all data. So a step that has to wait first lets the later steps ask for their summaries,
/// which stay valid unless it goes on to edit the tables.
struct DatasetAssembly {
    private(set) var tables: PartitionedTables
    private(set) var roles: ColumnRoles
    /// In a distributed job, the votes have no rows.
    private(set) var votes: Dataset.Votes?
    private(set) var notes: [String]
    private(set) var account: ReadingAccount
    /// Nil on one machine.
    private(set) var facts: WholeColumnFacts?
    private let options: ReadingOptions
    private let mayDivide: Bool
    private let threads: Int

    /// - Parameter mayDivide: whether a single table may hold votes or several splits.
    /// - Throws: if a specified column does not exist or is invalid, or the splits share no column.
    init(_ raw: PartitionedTables, roles: ColumnRoles, options: ReadingOptions, mayDivide: Bool, threads: Int) throws {
        tables = raw
        self.roles = roles
        self.options = options
        self.threads = threads
        self.mayDivide = mayDivide && raw.splits.count == 1
        notes = raw.readingNotes
        account = ReadingAccount(of: raw.splits)
        // Data frames have no files.
        for (split, rows) in zip(raw.splits, raw.rowCounts) where split.files.isEmpty && split.path == nil {
            account.sources.append(.init(path: split.name, splits: [split.name], rows: rows))
        }
        try removeEmptyRows()
        tables.apply(.alignNames)
        try tables.checkSharedColumns()
        try addExportColumns()
        try addNestedFields()
        self.roles = try self.roles.resolved(in: tables)
        notes += self.roles.partialInput.map {
            "not every split has '\($0)', so rows are compared by the rest of the input"
        }
        try normaliseValues()
        let rule: SplitDivision.Rule?
        do {
            rule = try examineRows()
        } catch let pending as Pending {
            askAhead()
            throw pending
        }
        if let rule, let division = try SplitDivision(rule, in: tables) {
            tables.apply(.divide(division))
            if division.reorders { notes.append(RowOrigins.reorderingNote.text) }
            if let divided = try tables.parts.whole { replace(divided) }
        }
        try finish()
    }

    /// Runs the steps after `normaliseValues` on a copy, only for the summaries that they ask for.
    private func askAhead() {
        var copy = self
        _ = try? copy.examineRows()
        try? copy.finish()
    }

    /// A single table without splits keeps them, so that its profile counts the rows as other readers do.
    private mutating func removeEmptyRows() throws {
        guard tables.mayHaveEmptyRows else { return }
        let rows = try EmptyRows(in: tables)
        guard rows.counts.contains(where: { $0 > 0 }) else { return }
        let hasSplits = try tables.shapes.count > 1 || roles.split != nil || SplitColumn.find(in: tables) != nil
        notes += rows.notes(on: tables.shapes, areLeftOut: hasSplits)
        guard hasSplits else { return }
        for (split, empty) in zip(tables.splits, rows.ordinals) {
            account.leaveOut(emptyRows: empty.elements, of: split.name)
        }
        tables.apply(.removeEmptyRows(rows))
        if let rest = try tables.parts.whole { replace(rest) }
    }

    // MARK: - Columns and values

    /// Makes the items of a labeling tool's export the input, and lets options name their fields and questions.
    private mutating func addExportColumns() throws {
        let exports = try ExportColumns.find(in: tables, label: roles.label?.column)
        guard exports.contains(where: { !$0.content.isEmpty }) else { return }
        let specified = roles.specifiedColumns + roles.listedColumns
        let content = exports.prefix(tables.splits.count).first { !$0.content.isEmpty }?.content ?? []
        if roles.text == nil, roles.input.isEmpty {
            roles.input = content.subtracting(specified).sorted()
            roles.isInputFromExport = true
        }
        roles.rowsAreAnswers = exports.prefix(tables.splits.count).contains(where: \.rowsAreAnswers)
        tables.apply(.addExportColumns(exports, names: Set(specified + roles.input)))
        if let whole = try tables.parts.whole { replace(whole) }
    }

    /// Derives a column for each specified name that refers to a nested field.
    private mutating func addNestedFields() throws {
        let names = (roles.specifiedColumns + roles.listedColumns).filter { $0.contains(".") }
        guard tables.shapes.contains(where: { shape in names.contains { shape.table.column(named: $0) == nil } })
        else { return }
        if let whole = try tables.parts.whole { return replace(whole.map { $0.withNestedFields(names) }) }
        let found = try tables.summary("nested_fields") { part in
            part.map { split in
                Dictionary(
                    uniqueKeysWithValues: split.withNestedFields(names).table.derived.map { ($0.name, MixedTypes($0)) })
            }
        }.get()
        let fields = zip(found, tables.rowCounts).map { types, rowCount in
            types.keys.sorted().map { DatasetOutline.Field(name: $0, type: types[$0]!.joined(rowCount: rowCount)) }
        }
        tables.apply(.addNestedFields(fields))
    }

    private mutating func normaliseValues() throws {
        if let whole = try tables.parts.whole {
            let values = NormalisedValues(whole.map(\.table), declared: options.declaredColumns, threads: threads)
            replace(zip(whole, values.columns).map { $0.replacing($1) })
            notes += values.notes
        } else {
            let conversions = try ValueConversions(tables, declared: options.declaredColumns, askAhead: askAhead)
            if !conversions.isEmpty { tables.apply(.convertValues(conversions)) }
            notes += conversions.notes
        }
    }

    /// Swaps in the tables of one machine, and releases their earlier forms.
    private mutating func replace(_ whole: [Dataset.Split]) {
        tables = PartitionedTables(whole: whole, hasReference: tables.hasReference)
    }

    // MARK: - Splits and votes

    /// Checks the time column and looks for votes. Returns the rule by which a single table is divided, if any.
    private mutating func examineRows() throws -> SplitDivision.Rule? {
        let tables = tables
        let roles = roles
        let mayDivide = mayDivide
        return try together(
            { try roles.checkTimes(in: tables) },
            { mayDivide ? try together({ try findVotes() }, { try findDivision() }).1 : nil }
        ).1
    }

    private mutating func findVotes() throws {
        let specified = VoteColumns.Names(label: roles.label?.column)
        guard let whole = try tables.parts.whole else {
            let source = try VoteSource.find(in: tables, specified)
            votes = source?.votes(Table(columns: []))
            return
        }
        guard let found = DetectedVotes(whole[0].table, specified) else { return }
        notes += found.notes
        account.notesOnLabels += found.notes
        guard found.table.rowCount > 0 else { return }
        let labels = found.table[found.columns.label]!
        let tasks = found.table[found.columns.task]!
        votes = VoteSource(found.columns)
            .votes(found.table, areTranscripts: TranscriptLabels.areTranscripts(labels, tasks: tasks))
    }

    /// The split column, or else the folders of the recordings if the files name no split.
    private mutating func findDivision() throws -> SplitDivision.Rule? {
        let tables = tables
        if let (role, values) = try SplitColumn.find(in: tables, specified: roles.split) {
            roles.split = role
            return try SplitDivision.Rule(column: role.column, values: values, in: tables)
        }
        guard tables.shapes[0].name == DataLayout.unnamed,
            let audio = try (roles.audio ?? RecordingColumn.find(in: tables))?.column,
            tables.types(of: audio) == [.utf8]
        else { return nil }
        return .folders(column: audio)
    }

    // MARK: - Roles and labels

    /// Detects the remaining roles, and makes the changes that follow from them.
    private mutating func finish() throws {
        // Later edits change only a few columns, so all summaries are of the tables as they are now.
        let examined = tables
        let (labels, facts) = try together(
            { () throws -> [FewValues.Value]? in
                try findRoles(in: examined)
                let roles = roles
                let options = options
                try examined.checkSharedColumns(roles)
                let (labels, _) = try together(
                    { try Self.labelValues(in: examined, roles, options) },
                    { try together({ try examined.checkReference(roles) }, { try prepareExamples(in: examined) }) })
                return self.roles.schema.isMultiLabel ? nil : labels
            }, { examined.isLocal ? nil : try WholeColumnFacts(examined) })
        self.facts = facts
        if let audio = roles.audio?.column { tables.apply(.resolveRecordingPaths(column: audio)) }
        if let labels { try mergeSpellings(of: labels) }
        if !options.exactLabels { mergeVoteSpellings() }
    }

    private mutating func findRoles(in examined: PartitionedTables) throws {
        let detection = RoleDetection(roles, in: examined)
        let suggestsLabel = !roles.disabled.contains(.label) && votes == nil
        try detection.detectAll(mayHaveParts: votes == nil, suggestsLabel: suggestsLabel)
        roles = detection.roles
        if roles.label == nil, !roles.textIsAnswer, let likely = detection.likelyLabel {
            let note =
                "no label column was found; add \(option: .label, ShellWord.quoted(likely)) if that is the label, or "
                + "\(option: .label, "none") if the data has none"
            notes.append(note)
            account.notesOnLabels.append(note)
        }
    }

    /// Derives the input and the target, and brings the labels into one form. Adds a note if labels are missing.
    private mutating func prepareExamples(in examined: PartitionedTables) throws {
        let label = roles.label?.column
        let forms = label.flatMap { examined.types(of: $0).contains(.utf8) ? examined.forms($0) : nil }
        let (withheld, note) = try together(
            { try label.map { try WithheldLabel.splits(withholding: $0, in: examined) } ?? [] },
            { try tables.deriveParts(&roles, threads: threads) })
        notes += [note].compactMap { $0 }
        guard let label else { return }
        roles.schema.isMultiLabel = try forms?.get().isTagList ?? false
        if roles.schema.isMultiLabel { tables.apply(.sortTags(column: label)) }
        roles.unlabeledSplits = Set(withheld)
        if !withheld.isEmpty { tables.apply(.withholdLabels(column: label, splits: roles.unlabeledSplits)) }
        let lacking = examined.splits.filter { $0.table[label] == nil }.map(\.name)
        for (splits, what) in [(lacking, "no"), (withheld, "only -1 or nothing in")] where !splits.isEmpty {
            notes.append(
                "\(splits.joined(separator: ", ")) \(splits.count == 1 ? "has" : "have") \(what) '\(label)': "
                    + "checks that need labels on both sides are skipped")
        }
    }

    /// The labels, if they may have several spellings.
    private static func labelValues(
        in examined: PartitionedTables, _ roles: ColumnRoles, _ options: ReadingOptions
    ) throws -> [FewValues.Value]? {
        guard !options.exactLabels, let label = roles.label?.column, !examined.isNumeric(label) else { return nil }
        return try examined.labelValues(label).get().values
    }

    /// Gives each label one spelling in all splits.
    private mutating func mergeSpellings(of labels: [FewValues.Value]) throws {
        let spellings = LabelSpellings(values: labels)
        let label = roles.label!.column
        guard !spellings.merged.isEmpty else { return }
        tables.apply(.mergeSpellings(spellings, column: label))
        notes.append(spellings.note(column: label))
        guard !tables.isLocal else { return }
        let merged = spellings.applied(to: [Column(name: label, storage: .utf8(UTF8Column(labels.map(\.text))))])
        let type = merged[0].isText ? nil : try NumericTypeUnifier.commonType(of: label, in: tables)
        facts?.commonTypes[label] = type
    }

    private mutating func mergeVoteSpellings() {
        guard let votes, !votes.areTranscripts, let column = votes.table[votes.label], !column.isNumeric else {
            return
        }
        let spellings = LabelSpellings([column])
        guard !spellings.merged.isEmpty else { return }
        self.votes = votes.replacing(label: spellings.applied(to: [column])[0])
        if roles.label?.column != votes.label { notes.append(spellings.note(column: votes.label)) }
    }
}
