public import DatasetReader
internal import MapReduce
internal import SemanticSimilarity

/// A plan for removing duplicate rows and leakage between splits.
///
/// - Rows that are equal as stored, in all columns but the identifier and the split, are kept once. If the input was
///   declared, only the declared columns are compared. Case and spaces are ignored only in columns of sentences. The
///   training copy is preferred, because an evaluation row seen in training measures nothing. Otherwise the first split
///   wins. Rows that are equal by chance are kept.
/// - Related rows end up in one split: rows with the same input, near-duplicate texts, and rows of one group. They move
///   to the split that has most of them, or to training on a tie. For transcripts the input is the recording, so equal
///   text does not make rows related.
/// - A row without a label is dropped instead of moving into training. So is one that holds an item of the reference.
///   A labeled row is dropped instead of moving into a split without labels.
/// - Rows that the checks or rules in `CleanOptions.dropped` flag are dropped first.
/// - Duplicates and leaks that the settings accept stay, unless `CleanOptions.dropped` names their check.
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
        /// The check that reports the cause, unless several may.
        let check: String?
    }

    /// The names of the output splits.
    public let splits: [String]
    /// The source of each row of each output split.
    public let rows: [[(split: Int, row: Int)]]
    public let changes: [Change]
    /// Why similar rows may still leak, or flagged rows are left.
    package private(set) var warnings: [String] = []
    /// Sentences for the summary: which duplicates were not exactly equal, and which problems were accepted.
    package private(set) var notes: [String] = []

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

    /// - Parameters:
    ///   - joiningSimilar: Whether rewordings and altered copies of pictures are related too, at any size.
    ///   - accepted: The findings whose rows stay. By default, those that `settings` accepts in `input`.
    package init(
        _ input: Dataset, settings: MeasureSettings, options: CleanOptions, joiningSimilar: Bool,
        accepted: AcceptedFindings? = nil
    ) throws(DatasetError) {
        try self.init(
            input, settings: settings, options: options, joiningSimilar: joiningSimilar, accepted: accepted, leaked: [])
    }

    /// - Parameter leaked: The rows to drop because another subset holds them out.
    init(
        _ input: Dataset, settings: MeasureSettings, options: CleanOptions, joiningSimilar: Bool,
        accepted: AcceptedFindings?, leaked: Set<RowAddress>
    ) throws(DatasetError) {
        let accepted =
            accepted
            ?? (options.droppedUnlessAccepted.isEmpty
                ? AcceptedFindings(in: input, settings: settings)
                : AcceptedFindings(ofAllChecksIn: input, settings: settings))
        var settings = settings
        if joiningSimilar { settings.isThorough = true }
        let partitioned = PartitionedData(PartitionedDataset(input.locatingRecordings()), settings: settings)
        do {
            let data = try partitioned.parts.whole!
            var rules = try CleanRules(partitioned, options: options, accepted: accepted)
            if !options.allDropped.isEmpty {
                let kept = data.splits.indices.filter { rules.isPreserved[$0] }.map { data.splits[$0].name }
                rules.flagged = try FlaggedDrops(
                    options, from: input, keeping: kept, accepted: accepted, settings: settings)
            }
            if !leaked.isEmpty {
                rules.flagged = rules.flagged ?? FlaggedDrops()
                rules.flagged!.add(leaked, reason: "a subset holds out the same row or a related one")
            }
            self = if joiningSimilar { try Self.joiningSimilar(data, rules) } else { try CleanPlan(data, rules, nil) }
            let deduplicated = data.splits.indices.filter { !rules.isPreserved[$0] && !rules.keepsDuplicates[$0] }
            let dropped = Set(changes.lazy.filter { $0.to == nil }.map { RowAddress(table: $0.split, ordinal: $0.row) })
            // Equal transcripts are no duplicates, and neither are the matches that only an identifier tells apart.
            if !data.roles.textIsAnswer, !data.roles.rowsAreAnswers, !rules.chance.needsIdentifier,
                let warning = UnequalDuplicates(in: deduplicated, of: data, rules.copyRule, without: dropped).warning
            {
                warnings.append(warning)
            }
            warnings += warnings(ofCopiesIn: data, rules)
            warnings += try warnings(ofAlteredCopiesIn: partitioned)
            if let note = note(onIdentifierOf: data) { notes.append(note) }
        } catch {
            // Nothing else can be thrown, because a local job has no summary to wait for.
            throw error as! DatasetError
        }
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

    /// - Throws: If a split would lose too many rows.
    static func outcomes(_ whole: MeasuredData, _ rules: CleanRules, _ similar: Resemblances?) throws
        -> Cleaning.Outcomes
    {
        var rules = rules
        while true {
            // A job computes each summary once, so every plan needs a job of its own.
            let data = PartitionedData(Job().parts { _ in whole }, of: whole.outline, settings: whole.settings)
            let cleaning = Cleaning(data: data, rules: rules, resemblances: similar)
            let outcomes = try cleaning.run()
            let decided = try outcomes.whole!
            if rules.flagged?.reconcile(with: decided) == true { continue }
            try cleaning.limitLoss(outcomes)
            return decided
        }
    }

    private init(_ whole: MeasuredData, _ rules: CleanRules, _ similar: Resemblances?) throws {
        var rows = [[(split: Int, row: Int)]](repeating: [], count: rules.outputs.count)
        var changes: [Change] = []
        var foldedCount = 0
        try Self.outcomes(whole, rules, similar).forEachRow { source, outcome in
            let split = source.address.table
            let row = source.address.ordinal
            if let to = outcome.to { rows[to].append((split, row)) }
            guard let cause = outcome.cause else { return }
            if case .foldedDuplicate = cause { foldedCount += 1 }
            changes.append(
                Change(
                    split: split, row: row, to: outcome.to, reason: cause.reason, explanation: cause.explanation,
                    kept: outcome.kept.map { ($0.table, $0.ordinal) },
                    check: rules.check(reporting: cause, of: source.address, kept: outcome.kept)))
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
        if foldedCount > 0 {
            notes.append(
                "\(Wording.count(foldedCount)) of the dropped rows \(foldedCount == 1 ? "differs" : "differ") from a kept "
                    + "row only in the case or spaces of sentences")
        }
        if let summary = rules.accepted.summary { notes.append(summary) }
    }
}
