public import DatasetReader
internal import MapReduce
internal import SemanticSimilarity

/// A plan for removing duplicate rows and leakage between splits.
///
/// - Rows that are equal after normalisation, ignoring the identifier and split columns, are kept once. The training
///   copy is preferred, because an evaluation row seen in training measures nothing. Otherwise the first split wins.
///   Rows that differ at all, such as one text with two labels, are kept. So is a duplicate that has a column which the
///   kept row's split lacks, and so are rows that are equal by chance. Within a split, so are rows that differ in a
///   system prompt or in indentation.
/// - Related rows end up in one split: rows with the same input, near-duplicate texts, and rows of one group. They move
///   to the split that has most of them, or to training on a tie. For transcripts the input is the recording, so equal
///   text does not make rows related.
/// - A row without a label is dropped instead of moving into training. So is one that holds an item of the reference.
///   A labeled row is dropped instead of moving into a split without labels.
/// - Rows that the checks or rules in `CleanOptions.dropped` flag are dropped first.
/// - Splits listed in `keeping` are unchanged. Their duplicates and related rows are dropped from the other splits.
/// - With a column of times, no row moves. Training loses the rows that are later than the start of another split, and
///   a single split is divided by time.
/// - Otherwise, a single split is divided 80/10/10 into training, validation and test, stratified by label and
///   keeping related rows together.
///
/// The plan does not depend on row order, except that the first of several duplicates is the one kept.
public struct CleanPlan: Sendable {
    /// A row that is dropped or moved.
    public struct Change: Sendable {
        public enum Reason: String, Sendable {
            case duplicate = "the same row is kept elsewhere"
            case together = "rows that belong together are in that split"
            case related = "it belongs together with a row of a split that is kept whole"
        }

        public let split: Int
        public let row: Int
        /// The destination as an index into the plan's `splits`, or nil if the row is dropped.
        public let to: Int?
        public let reason: Reason
        /// The reason in words. It tells apart the rows that are `related` to the reference, or that lack a label.
        public let explanation: String
        /// The row that is kept instead.
        public let kept: (split: Int, row: Int)?
    }

    /// The names of the output splits.
    public let splits: [String]
    /// The source of each row of each output split.
    public let rows: [[(split: Int, row: Int)]]
    public let changes: [Change]
    /// Why similar rows may still leak, or flagged rows are left.
    package private(set) var warnings: [String] = []

    /// - Parameter keeping: The names of splits to leave unchanged, such as a benchmark's test set.
    /// - Throws: If rows cannot be compared, the input is a tar archive, `keeping` is invalid, or a split would lose
    ///   most of its rows.
    public init(
        _ input: Dataset, settings: MeasureSettings = MeasureSettings(), keeping: [String] = []
    ) throws(DatasetError) {
        try self.init(input, settings: settings, options: CleanOptions(keptSplits: keeping))
    }

    public init(_ input: Dataset, settings: MeasureSettings = MeasureSettings(), options: CleanOptions)
        throws(DatasetError)
    {
        try self.init(input, settings: settings, options: options, joiningSimilar: false)
    }

    /// - Parameter joiningSimilar: Whether rewordings and altered copies of pictures are related too, at any size.
    package init(_ input: Dataset, settings: MeasureSettings, options: CleanOptions, joiningSimilar: Bool)
        throws(DatasetError)
    {
        var settings = settings
        if joiningSimilar { settings.isThorough = true }
        let partitioned = PartitionedData(PartitionedDataset(input.locatingRecordings()), settings: settings)
        do {
            let data = try partitioned.parts.whole!
            var rules = try CleanRules(partitioned, options: options)
            if !options.dropped.isEmpty {
                let kept = data.splits.indices.filter { rules.isPreserved[$0] }.map { data.splits[$0].name }
                rules.flagged = try FlaggedDrops(options.dropped, from: input, keeping: kept, settings: settings)
            }
            self = if joiningSimilar { try Self.joiningSimilar(data, rules) } else { try CleanPlan(data, rules, nil) }
        } catch {
            // Nothing else can be thrown, because a local job has no summary to wait for.
            throw error as! DatasetError
        }
    }

    /// Whether cleaning the existing splits would succeed, if those without labels are kept.
    static func isPossible(for data: PartitionedData, joiningSimilar: Bool) -> Bool {
        let options = CleanOptions(keptSplits: data.unlabeledSplits, divides: false)
        guard let whole = try? data.parts.whole else { return false }
        return (try? outcomes(whole, CleanRules(data, options: options), joiningSimilar ? Resemblances(whole) : nil))
            != nil
    }

    /// Plans again until the cleaned splits have no rewordings in each other.
    private static func joiningSimilar(_ data: MeasuredData, _ rules: CleanRules) throws -> CleanPlan {
        var similar = Resemblances(data)
        var plan = try CleanPlan(data, rules, similar)
        for _ in 0..<RewordingSearch.maxRounds {
            guard similar.addLeaks(of: plan) else { return plan }
            plan = try CleanPlan(data, rules, similar)
        }
        plan.warnings.append("a few paraphrases may still cross the splits; measure the cleaned data to see them")
        return plan
    }

    private static func outcomes(_ whole: MeasuredData, _ rules: CleanRules, _ similar: Resemblances?) throws
        -> Cleaning.Outcomes
    {
        // A job computes each summary once, so every plan needs a job of its own.
        let data = PartitionedData(Job().parts { _ in whole }, of: whole.outline, settings: whole.settings)
        let cleaning = Cleaning(data: data, rules: rules, resemblances: similar)
        let outcomes = try cleaning.run()
        try cleaning.limitLoss(outcomes)
        return try outcomes.whole!
    }

    private init(_ whole: MeasuredData, _ rules: CleanRules, _ similar: Resemblances?) throws {
        var rows = [[(split: Int, row: Int)]](repeating: [], count: rules.outputs.count)
        var changes: [Change] = []
        try Self.outcomes(whole, rules, similar).forEachRow { source, outcome in
            let split = source.address.table
            let row = source.address.ordinal
            if let to = outcome.to { rows[to].append((split, row)) }
            guard let cause = outcome.cause else { return }
            changes.append(
                Change(
                    split: split, row: row, to: outcome.to, reason: cause.reason, explanation: cause.explanation,
                    kept: outcome.kept.map { ($0.table, $0.ordinal) }))
        }
        splits = rules.outputs
        self.rows = rows
        self.changes = changes
        let staying = whole.splits.indices.filter { rules.isPreserved[$0] }.compactMap { split -> String? in
            guard let count = rules.flagged?.count(in: split), count > 0 else { return nil }
            return
                "\(Wording.count(count, "flagged row")) of \(whole.splits[split].name) stayed, because that split is kept"
        }
        warnings = (similar?.warnings ?? []) + (rules.flagged?.warnings ?? []) + staying
    }
}
