internal import CSystemCalls
public import DatasetReader
internal import MapReduce
internal import TableIO
internal import TableScans

/// Runs quality checks on datasets.
public enum Measures {
    /// Every check, in report order.
    static let checks: [any Check] = [
        ColumnStatistics(), TextStatistics(), WordFrequencies(), Perplexity(), LabelStatistics(), AudioStatistics(),
        PictureStatistics(),
        ExactDuplicates(), NearDuplicates(), EditedDuplicates(), SemanticDuplicates(), AudioDuplicates(),
        PictureDuplicates(),
        RepeatedIdentifiers(),
        ExactOverlap(), NearOverlap(), SharedInteractions(), EditedCopies(), SemanticOverlap(), AudioOverlap(),
        PictureOverlap(),
        PartOverlap(), ReferenceOverlap(), NGramOverlap(), GroupLeakage(), TimeLeakage(), WindowOverlap(),
        TargetLeakage(), Shortcuts(), PreprocessingLeakage(), OrderLeakage(), IndexLeakage(), OversamplingLeakage(),
        TestLabels(), CorrelatedColumns(), SplitKinds(), NovelValues(),
        WritingDrift(), ColumnDrift(), LabelDrift(), VocabularyDrift(), MultivariateDrift(), LabelRate(),
        TermAssociation(),
        MalformedExamples(), StuckSeries(), InconsistentValues(), ImpossibleNumbers(), DamagedTexts(), OddMinorities(),
        OddBlocks(), Outliers(),
        PersonalData(), UnsafeContent(),
        LabelAgreement(), AnnotatorReliability(), LabelConflicts(), LabelAlignment(), BaselineModel(), LabelErrors(),
        TranscriptFit(),
    ]

    /// Also those that need a settings file or an earlier report.
    ///
    /// Casting whole arrays would search all of the program's conformances for each element, which slows its start.
    private static let known: [any NamedCheck] =
        (conditional + checks).map { $0 as any NamedCheck } + DataChange.allCases.map { $0 as any NamedCheck }
    private static let conditional: [any Check] =
        ReadingCheck.allCases.map { $0 as any Check } + RuleCheck.allCases.map { $0 as any Check }

    static let knownCheckIDs = known.map(\.id)

    /// The configurable thresholds of all checks.
    public static var thresholds: [Threshold] { known.flatMap(\.thresholds) }

    /// The ids of all checks that need no settings file or earlier report, in report order.
    public static var checkIDs: [String] { checks.map(\.id) }

    /// A line for each check, with its ID, title, advice and `CheckApproach` between tabs.
    package static var declarations: [String] {
        (checks + conditional).map { "\($0.id)\t\($0.title)\t\($0.advice)\t\($0.approach)" }
            + DataChange.allCases.map { "\($0.id)\t\($0.title)\t\($0.advice)\t\(CheckApproach.estimate)" }
    }

    /// The ids of the checks that `pattern` stands for. It names one check, a problem such as `leakage.copies`, or a
    /// family such as `leakage`.
    public static func checkIDs(matching pattern: String) -> [String] {
        if let problem = ProblemFamily(rawValue: pattern) {
            return checks.filter { $0.traits.contains(problem.trait) }.map(\.id)
        }
        return knownCheckIDs.filter { $0 == pattern || $0.hasPrefix(pattern + ".") }
    }

    /// Runs the checks selected in `settings`. The report is deterministic except for `seconds`.
    ///
    /// If a check stops with an error, the others still run; see `Report.isComplete`.
    ///
    /// - Parameter progress: Called before each check with its id, the number of completed checks and the total.
    public static func run(
        _ input: Dataset, settings: MeasureSettings = MeasureSettings(),
        progress: (_ check: String, _ done: Int, _ count: Int) -> Void = { _, _, _ in }
    ) -> Report {
        run(input, settings: settings, progress: progress, listRows: { _, _ in })
    }

    /// Runs the checks and writes the rows that each one flags to `folder`, which the caller then publishes.
    ///
    /// - Parameter onFailure: Called as soon as a check has failed on a defect.
    package static func run(
        _ input: Dataset, settings: MeasureSettings, writingRowsTo folder: FlaggedRowFolder?,
        onFailure: ((CheckResult) -> Void)? = nil,
        progress: (_ check: String, _ done: Int, _ count: Int) -> Void
    ) throws -> Report {
        try run(input, settings: settings, progress: progress, onFailure: onFailure) { check, rows in
            try folder?.write(rows(), check: check.id, splits: input.splits)
        }
    }

    /// Runs the checks, and lists the identifiers of the first rows to drop for each one that warns or fails.
    ///
    /// - Parameter progress: Called before each check. It can throw to stop the run.
    package static func run(
        _ input: Dataset, settings: MeasureSettings, listingIDs limit: Int,
        progress: (_ check: String, _ done: Int, _ count: Int) throws -> Void
    ) throws -> (report: Report, ids: [String: [String]]) {
        let columns = input.splits.map { split in input.roles.id.flatMap { split.table[$0.column] } }
        var ids: [String: [String]] = [:]
        let report = try run(input, settings: settings, progress: progress) { check, rows in
            guard check.verdict > .pass else { return }
            var found: [String] = []
            for flagged in rows() where flagged.isSurplus && found.count < limit {
                if let id = columns[flagged.split]?.text(flagged.row), !found.contains(id) { found.append(id) }
            }
            ids[check.id] = found
        }
        return (report, ids)
    }

    /// - Parameter listRows: Gets each check that can list its rows, before any outcome is accepted.
    static func run(
        _ input: Dataset, settings: MeasureSettings, progress: (String, Int, Int) throws -> Void,
        onFailure: ((CheckResult) -> Void)? = nil,
        listRows: (_ check: CheckResult, _ rows: () -> [FlaggedRow]) throws -> Void
    ) rethrows -> Report {
        let clock = ContinuousClock()
        let start = clock.now
        let data = PartitionedData(PartitionedDataset(input), settings: settings)
        let chosen = checks(for: data)
        let ofForm = FormOutcomes(input, checks: chosen, settings: settings)
        func stage(_ check: any Check) -> Stage { Stage(check, isWatched: onFailure != nil) }
        let inRunOrder = chosen.sorted { stage($0) < stage($1) }
        var lastReturn = start
        var copiedRows = CopiedRows()
        let outcomes = try inRunOrder.enumerated().map { done, check -> (check: any Check, outcome: CheckOutcome) in
            try progress(check.id, done, chosen.count)
            if stage(check) > .exactCopies { data.releaseStockPhrases() }
            if stage(check) > .sampledWords { try? data.parts.whole?.columnWords = [:] }
            // Return freed memory to the system so that the peaks of successive steps do not add up.
            if clock.now - lastReturn > .milliseconds(30) {
                return_free_memory()
                lastReturn = clock.now
            }
            defer { releaseCaches(of: data, after: check) }
            let outcome = ofForm[check.id] ?? check.outcomeOrError(on: data)
            if let onFailure {
                [check.result(of: outcome)].judged(in: data, copiedRows: copiedRows)
                    .filter { $0.countedVerdict == .fail }.forEach(onFailure)
            }
            guard case .measured(var measurement) = outcome, let rows = measurement.rows else {
                return (check, outcome)
            }
            let result = check.result(of: outcome)
            if result.verdict > .pass, check.likeness != nil, chosen.count > 1 || input.splits.count > 1 {
                let flagged = rows()
                copiedRows.add(result, flagging: flagged, in: try! data.parts.whole!)
                try listRows(result) { flagged }
            } else {
                try listRows(result, rows)
            }
            // The closure holds on to the check's data.
            measurement.rows = nil
            return (check, .measured(measurement))
        }
        var results = results(of: chosen.flatMap { check in outcomes.filter { $0.check.id == check.id } })
        // On much data, the trial would take longer than a few checks.
        let affordsTrial = settings.checks == nil || data.rowCount <= 10_000
        if settings.triesRepair, affordsTrial {
            let accepted = results.accepting(settings.acceptances, in: data, copiedRows: copiedRows)
            RepairTrial.correct(&results, accepted: accepted, on: data)
        }
        // These throw only in distributed jobs.
        let snapshot = settings.takesSnapshot ? try! DataSnapshot(data) : nil
        let reading = try! ReadingReport(data)
        let elapsed = clock.now - start
        var report = Report(
            of: data, results, copiedRows: copiedRows, reading: reading, snapshot: snapshot,
            seconds: Double(elapsed.components.seconds) + Double(elapsed.components.attoseconds) * 1e-18)
        report.example = try! AssembledExample(data)
        return report
    }

    /// The order in which checks run, which is not that of the report.
    private enum Stage: Comparable {
        /// Exact copies are quick to find and the commonest leak, so somebody who is waiting learns of them first.
        case urgent
        /// These need the most memory, so they run before the others fill the caches.
        case largest
        case exactCopies
        /// These share the word codes of the text column.
        case words
        /// The first of these takes the codes over for its sample.
        case sampledWords
        case others

        init(_ check: any Check, isWatched: Bool) {
            self =
                switch check {
                case is ExactDuplicates, is ExactOverlap: isWatched ? .urgent : .exactCopies
                case is NearDuplicates, is NearOverlap, is EditedDuplicates, is SemanticDuplicates, is SemanticOverlap,
                    is LabelAlignment:
                    .largest
                case is TextStatistics, is UnsafeContent: .words
                case is WordFrequencies, is Perplexity: .sampledWords
                default: .others
                }
        }
    }

    /// Frees the large caches after the last check that uses each.
    private static func releaseCaches(of data: PartitionedData, after check: any Check) {
        if check is SemanticOverlap { try? data.parts.whole?.releaseRewordings() }
        if check is OddBlocks { try? data.parts.whole?.traitSamples = [:] }
        if check is TermAssociation { try? data.parts.whole?.releaseTextSamples() }
    }

    /// The ids of the checks that a run with these settings makes.
    package static func checkIDs(chosenBy settings: MeasureSettings) -> Set<String> {
        Set(checks(chosenBy: settings).map(\.id))
    }

    /// The chosen checks, then those that doubt how the data was read. A run without checks gives no verdict at all.
    static func checks(for data: PartitionedData) -> [any Check] {
        guard data.settings.checks != [] else { return [] }
        let doubting: [any Check] = ReadingCheck.allCases.filter { !$0.findings(data).isEmpty }
        return checks(chosenBy: data.settings) + doubting
    }

    static func checks(chosenBy settings: MeasureSettings) -> [any Check] {
        let ruled: [any Check] = RuleCheck.allCases.filter(settings.rules.map(RuleCheck.init).contains)
        return (ruled + checks).filter { settings.checks?.contains($0.id) ?? true }
    }
}

extension Report {
    init(
        of data: PartitionedData, _ results: [CheckResult], copiedRows: CopiedRows = CopiedRows(),
        reading: ReadingReport, snapshot: DataSnapshot?,
        seconds: Double
    ) {
        let results = results.judged(in: data, copiedRows: copiedRows)
        let (notes, rareNotes) = ReportNotes.sentences(data, results)
        let repeated = ReportNotes.repeatingAccount(data, results)
        self.init(
            inputs: data.splits.map { split in
                Input(
                    split: split.name, path: split.path, sha256: split.sha256, rows: split.rowCount,
                    columns: split.columnNames, files: split.files.count > 1 ? split.files : [])
            }, notes: notes,
            settings: data.settings.reported(for: data.outline, checks: results.map(\.id)), checks: results,
            seconds: seconds, reading: reading, remarks: notes.filter { !repeated.contains($0) })
        self.copiedRows = copiedRows
        self.rareNotes = rareNotes
        acceptances = data.settings.acceptances
        heldOutSplits = data.heldOutSplits
        labelColumn = data.labelColumn
        declared = data.settings.declared
        self.snapshot = snapshot
        thresholds = data.settings.thresholds
        ranAllChecks = data.settings.checks == nil
        exampleColumns = ExampleColumns(data.outline)
        let account = data.outline.account
        doubtful = DoubtfulReading(
            account.proposal, questions: ReadingCheck.open(data.outline.questions, of: account, results: results),
            columns: exampleColumns, hasChecks: data.settings.checks != [])
    }
}
