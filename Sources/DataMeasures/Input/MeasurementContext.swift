internal import DatasetReader

/// What is known about a dataset and a run without looking at rows. Splits are identified by their index.
protocol MeasurementContext {
    var outline: DatasetOutline { get }
    var settings: MeasureSettings { get }
}

extension MeasurementContext {
    var roles: ColumnRoles { outline.roles }

    var schema: ExampleSchema { outline.roles.schema }

    /// The value of a threshold in this run.
    subscript(_ threshold: Threshold, column: String? = nil) -> Double {
        threshold.value(in: settings.thresholds, column: column)
    }

    /// Whether the user has set one of a check's thresholds, and so cares about what it finds.
    func hasOwnThresholds(for check: some Check) -> Bool {
        settings.thresholds.keys.contains { $0.hasPrefix(check.id + ".") }
    }

    // MARK: - Splits

    /// The first split whose name starts with "train", or else the first split.
    var trainingSplit: Int { outline.splits.firstIndex { $0.name.lowercased().hasPrefix("train") } ?? 0 }

    /// The names of all splits but training.
    var heldOutSplits: [String] {
        outline.splits.indices.filter { $0 != trainingSplit }.map { outline.splits[$0].name }
    }

    /// All ordered pairs of different splits.
    var splitPairs: [(from: Int, other: Int)] {
        outline.splits.indices.flatMap { from in outline.splits.indices.filter { $0 != from }.map { (from, $0) } }
    }

    /// Whether a split keeps the rows that it shares with another. Training does, or else the earlier split.
    func keepsSharedRows(_ split: Int, over other: Int) -> Bool {
        split == trainingSplit || other != trainingSplit && split < other
    }

    // MARK: - Columns

    /// Whether every split has the column.
    func hasColumn(_ column: String) -> Bool {
        outline.splits.indices.allSatisfy { outline.type(of: column, in: $0) != nil }
    }

    /// Whether the column has a role, such as label, text, identifier or group.
    func hasRole(_ column: String) -> Bool {
        ([roles.label, roles.text, roles.answer, roles.id, roles.time, roles.audio, roles.split] + roles.groups)
            .contains { $0?.column == column }
    }

    /// The label column, if any split has it. A test split may be unlabeled.
    var labelColumn: String? { outline.splits.indices.contains(where: hasLabels) ? roles.label?.column : nil }

    /// - Parameter table: An index into the splits; one more than the last for the reference.
    func hasLabels(_ table: Int) -> Bool {
        roles.label.flatMap { outline.type(of: $0.column, in: table) } != nil
            && !roles.unlabeledSplits.contains(outline.tables[table].name)
    }

    var labelIsBinary: Bool {
        guard let label = labelColumn else { return false }
        return outline.splits.indices.contains { outline.type(of: label, in: $0) == .binary }
    }

    /// Whether the text is the model's only input.
    var inputIsText: Bool { comparedColumns(.features) == [roles.text?.column] }

    /// The columns with the text of the input and of the target.
    var textColumns: [String] {
        let text = roles.text?.column
        let answer = roles.answer?.column
        return [text, answer == text ? nil : answer].compactMap { $0 }.filter(hasColumn)
    }

    /// Whether the labels are no quantities, even if they look like numbers.
    var labelsAreNames: Bool { labelIsBinary || schema.isMultiLabel || schema.hasSingleTags }

    /// All texts that a model sees, including the system messages that are not compared.
    var trainedColumns: [String] { textColumns + schema.instructions.map(\.column).filter(hasColumn) }

    /// Whether a model sees a column as it is, instead of a text made from it or not at all.
    func isFeature(_ column: String) -> Bool {
        !schema.metadata.contains(column) && !schema.replaced.contains(column) && !outline.bookkeeping.contains(column)
            && !schema.targetColumns.contains(column)
    }

    // MARK: - Reasons to skip a check

    var outcomeWithoutTexts: CheckOutcome {
        outline.comparisonNote == nil ? .missingInput(.texts) : outcomeWithoutComparison
    }

    var outcomeWithoutComparison: CheckOutcome { .skipped(reasonForNoComparison, .incomparableRows) }

    var reasonForNoComparison: String {
        outline.comparisonNote
            ?? (outline.hasRecordingPaths ? Dataset.rowsAreRecordings : "there is no column to compare rows by")
    }

    /// Returns the outcome of a check that needs prose, or nil if the dataset has prose.
    func outcomeWithoutProse(textIsProse: () throws -> Bool) rethrows -> CheckOutcome? {
        guard outline.comparisonNote == nil, let text = roles.text?.column, hasColumn(text) else {
            return outcomeWithoutTexts
        }
        return try textIsProse() ? nil : .skipped("'\(text)' holds names or short phrases, not sentences")
    }
}

extension ExampleSchema {
    /// The columns with what a column says. For a chat these are its messages, since formats spell its JSON differently.
    func contents(of column: String) -> [String] {
        let messages = parts.filter { $0.source == column && [.prompts, .replies, .system].contains($0.reading) }
        return messages.contains { $0.reading == .replies } ? messages.map(\.column) : [column]
    }
}
