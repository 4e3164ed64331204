internal import DatasetReader
internal import MapReduce

/// The dataset as checks see it: an outline of the whole, and rows that can be reached only through `parts`.
///
/// On one machine there is one part, which holds all rows.
final class PartitionedData: MeasurementContext {
    let outline: DatasetOutline
    let settings: MeasureSettings
    let parts: Partitioned<MeasuredData>
    private var partValues: [String: Any] = [:]

    init(_ dataset: PartitionedDataset, settings: MeasureSettings) {
        outline = dataset.outline
        self.settings = settings
        parts = dataset.parts.map { MeasuredData($0, of: dataset.outline, settings: settings) }
    }

    init(_ parts: Partitioned<MeasuredData>, of outline: DatasetOutline, settings: MeasureSettings) {
        (self.parts, self.outline, self.settings) = (parts, outline, settings)
    }

    var splits: [DatasetOutline.Split] { outline.splits }

    /// The number of rows in all splits.
    var rowCount: Int { splits.reduce(0) { $0 + $1.rowCount } }

    /// All rows, for a check that jobs skip. Nil in a job.
    var inMemory: MeasuredData? {
        get throws { settings.runsInMemoryChecks ? try parts.whole : nil }
    }

    /// The value for `Measurement.rows`. Complete lists of rows are made only on one machine.
    func flaggedRows(_ list: @escaping (MeasuredData) -> [FlaggedRow]) throws -> (() -> [FlaggedRow])? {
        try parts.whole.map { whole in { list(whole) } }
    }

    /// The distinct values of a column that at least one split has, counted by split. Each is in one bucket.
    func valueCounts(_ column: String) -> Partitioned<ValueCounts> {
        parts.map { ValueCounts($0.paddedCodes(column)) }.shuffledByValue("values.\(column)", tables: splits.count)
    }

    /// Computes something from this task's part only once, however many operations ask for it by that name.
    func oncePerPart<Value>(_ name: String, _ compute: () -> Value) -> Value {
        if let value = partValues[name] { return value as! Value }
        let value = compute()
        partValues[name] = value
        return value
    }

    /// Frees the results of `oncePerPart` whose names start like this. Asking for one would compute it again.
    func releasePartValues(startingWith prefix: String) { partValues = partValues.filter { !$0.key.hasPrefix(prefix) } }

    /// On one machine, encodes columns on all threads, before summaries ask for them one at a time.
    func encodeInParallel(_ columns: [String]) throws { _ = try parts.whole?.valueCodes(columns.filter(hasColumn)) }

    /// Nil if no split has labels.
    func labelKind() throws -> LabelKind? {
        let areNames = labelsAreNames
        return try labelColumn.map {
            try valueCounts($0).reduce("label_kind(\($0))") { LabelKind($0, areNames: areNames) }.get()
        }
    }

    /// Whether the label is a regression target rather than a class.
    func labelIsContinuous() throws -> Bool { try labelKind()?.isContinuous ?? false }

    /// The reason to skip a check that needs classes, or nil if the labels are classes.
    func reasonForNoClasses() throws -> String? { try labelKind()?.reasonForNoClasses(in: labelColumn!) }

    /// Whether the texts are sentences rather than names or categories. A column chosen by the user always qualifies.
    func textIsProse() throws -> Bool {
        guard let text = roles.text, hasColumn(text.column) else { return false }
        guard text.choice != .given else { return true }
        let sample = try textSample([trainingSplit], maxTexts: TextSample.sizeForProse)
        return try sample.result("text_is_prose") { $0.sample.isProse }.get()
    }

    /// The reason to skip a check that needs prose, or nil if the dataset has prose.
    func outcomeWithoutProse() throws -> CheckOutcome? { try outcomeWithoutProse(textIsProse: textIsProse) }
}
