internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import Statistics
internal import TableIO

/// `labels.errors`: finds labels that a model's predicted probabilities contradict.
///
/// It uses confident learning (Northcutt, Jiang, Chuang 2021). A class's threshold is its mean probability over the
/// rows with that label. A row's confident class is the one that reaches its threshold or, if several do, the most
/// probable class. A row is flagged if it has a confident class and its given label is neither that nor the most
/// probable class. Flagged rows are ranked by self-confidence, lowest first.
///
/// The probabilities must be out-of-sample, for example from cross-validation. The result matches cleanlab's
/// `find_label_issues(filter_by="confident_learning")`, and cleanlab's other filters are reported too.
///
/// Without probabilities, Quorum cross-validates a simple model of its own, and at most warns. In a large
/// dataset, that model learns from a sample and judges all rows.
struct LabelErrors: Check {
    let id = "labels.errors"
    let title = "Likely wrong labels"
    let approach = CheckApproach.search
    let needs: [MissingInput] = [.label]
    let tier = Tier.observation
    let traits: Set<CheckTrait> = [.readsLabels, .doubtsLabels, .flagsDoubts, .fitsModel, .judgesLabels]
    let advice = "Review these rows in the order listed and correct the wrong labels, starting with test splits."

    static let warnShare = Threshold(
        "labels.errors.rows_warn", 0.01,
        "share of flagged rows at which the check warns; fewer need only a spot check")
    static let failShare = Threshold(
        "labels.errors.rows_fail", 0.1,
        "share of flagged rows at which the check fails, with given probabilities; label noise then dominates test scores"
    )
    static let maxExcluded = Threshold(
        "labels.errors.left_out_warn", 0.05,
        "share of labeled rows without valid probabilities above which the check warns; such rows go unchecked",
        within: 0...1)
    static let maxUnnormalised = Threshold(
        "labels.errors.sums_warn", 0.01,
        "share of rows whose probabilities do not sum to 1 (allowing for rounding to two decimals) above "
            + "which the check warns; they are probably another kind of score",
        within: 0...1)
    var thresholds: [Threshold] {
        [
            Self.warnShare, Self.failShare, Self.maxExcluded, Self.maxUnnormalised, CrossValidatedLabels.minSensitivity,
            CrossValidatedLabels.maxPredictions.threshold,
        ]
    }

    static let gapSubject = "wrong labels"

    /// A finding whose examples do not have their cells yet. `shown` lists their rows.
    private struct Outcome: Codable {
        let result: CheckOutcome
        let shown: [RowAddress]
    }

    /// The minimum fraction of labeled rows that must have usable probabilities.
    private static let minUsableShare = 0.1
    /// The maximum number of rows reported per filter.
    private static let maxListed = 1000
    /// With more classes than this, the report omits the confident joint.
    private static let maxJointClasses = 100

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        let label = data.labelColumn!
        guard let prefix = data.roles.probabilities else { return try CrossValidatedLabels.measure(data, label: label) }
        let columns = Set(data.splits.flatMap(\.columnNames).filter { $0.hasPrefix(prefix) } + [label])
        guard let rows = data.allRows(id, columns: columns) else {
            return .omitted(
                "the probabilities are too many for one task; measure a part of the rows",
                SearchGap(subject: Self.gapSubject, cause: .distributedJob))
        }
        let outcome = try rows.result(id) { rows in
            var shown: [RowAddress] = []
            let result = measure(rows, prefix: prefix, shown: &shown)
            return Outcome(result: result, shown: shown)
        }.get()
        guard case .measured(var measurement) = outcome.result else { return outcome.result }
        let described = try data.describe("\(id).examples", outcome.shown)
        measurement.examples = zip(outcome.shown, measurement.examples).map { row, example in
            guard case .object(let details) = example else { return example }
            return .object(described[row]!.example.filter { $0.name != "label" } + details)
        }
        measurement.findings[0].examples = Array(measurement.examples.prefix(2))
        return .measured(measurement)
    }

    private func measure(_ all: AllRows, prefix: String, shown: inout [RowAddress]) -> CheckOutcome {
        let data = all.data
        let codes = data.labelCodes!.ordered()
        let columns: ProbabilityColumns
        do {
            columns = try ProbabilityColumns(all, prefix: prefix, codes: codes)
        } catch {
            return .skipped(error.reason)
        }
        guard Double(columns.rows.count) >= Self.minUsableShare * Double(columns.labeled), !columns.rows.isEmpty else {
            return .skipped(
                "only \(Wording.count(columns.rows.count)) of \(Wording.count(columns.labeled, "labeled row")) "
                    + "\(columns.rows.count == 1 ? "has" : "have") a valid probability for every class: "
                    + reasons(columns).text)
        }
        let given = columns.rows.map { Int(codes.codes[$0.split][$0.row]) }
        let analysis = Analysis(columns, given: given)
        let issues = analysis.found.issues.count
        let rows = columns.rows.count
        let share = Double(issues) / Double(rows)
        let isPartial = Double(columns.excluded) > data[Self.maxExcluded] * Double(columns.labeled)
        let isUnnormalised = Double(columns.unnormalised) > data[Self.maxUnnormalised] * Double(rows)
        let examples = analysis.found.issues.prefix(data.settings.exampleLimit)
        shown = examples.map { data.address($0.split, row: $0.row) }
        let verdict = Verdict(fails: share >= data[Self.failShare], warns: issues > 0 && share >= data[Self.warnShare])
        let errors = data.finding(
            verdict, .init(rows: issues, of: rows), column: data.labelColumn,
            statement: issues == 0 ? "the probabilities contradict no label" : analysis.found.statement(judged: rows))
        let limits = [
            data.finding(
                Verdict(warns: isPartial), .init(rows: columns.excluded, of: columns.labeled), kind: "left_out",
                statement:
                    "\(count: columns.excluded) of \(count: columns.labeled) labeled rows left out: \(reasons(columns))"
            ),
            data.finding(
                Verdict(warns: isUnnormalised), .init(rows: columns.unnormalised, of: rows), kind: "sums",
                statement:
                    "the probabilities of \(count: columns.unnormalised) row\(plural: columns.unnormalised) do not sum to 1"
            ),
        ].filter { $0.size.value > 0 }
        return .measured(
            Measurement(
                findings: [errors] + limits, overview: errors.statement.text,
                caveats: limits.filter { $0.verdict == .pass }.map(\.statement),
                values: values(analysis, data),
                examples: examples.indices.map(analysis.details),
                figures: [filterTable(analysis, data).figure("Labels flagged by each filter", analysis.flagged)]
                    + analysis.found.figures,
                rows: { analysis.found.flaggedRows(column: data.labelColumn, areSurplus: true) }))
    }

    /// Explains why labeled rows were excluded.
    private func reasons(_ columns: ProbabilityColumns) -> Message {
        let (incomplete, outOfRange) = (columns.incomplete, columns.outOfRange)
        let lacking: Message = "\(count: incomplete) \(incomplete == 1 ? "lacks" : "lack") a probability"
        let outside: Message = "\(count: outOfRange) \(outOfRange == 1 ? "has" : "have") a number outside 0 to 1"
        return ((incomplete > 0 ? [lacking] : []) + (outOfRange > 0 ? [outside] : [])).joined(by: ", ")
    }

    /// The result of confident learning on all usable rows.
    private struct Analysis {
        let columns: ProbabilityColumns
        let confident: ConfidentLearning
        /// The rows that each filter flags, lowest self-confidence first.
        let flagged: [(filter: ConfidentLearning.Filter, rows: [Int])]
        let found: LabelIssues
        private let flaggedBy: [(filter: ConfidentLearning.Filter, rows: Set<Int>)]

        init(_ columns: ProbabilityColumns, given: [Int]) {
            let confident = ConfidentLearning(
                given: given, classes: columns.labels.count, probabilities: columns.probability)
            let scores = given.indices.map { columns.probability($0, given[$0]) }
            let flagged = ConfidentLearning.Filter.allCases.map { filter in
                (filter: filter, rows: confident.rows(filter).sorted { (scores[$0], $0) < (scores[$1], $1) })
            }
            flaggedBy = flagged.map { (filter: $0.filter, rows: Set($0.rows)) }
            // The first filter is `confidentLearning`, the only one that affects the verdict.
            let issues = flagged[0].rows.map { row in
                LabelIssues.Issue(
                    split: columns.rows[row].split, row: columns.rows[row].row, given: given[row],
                    suggested: confident.predictedLabels[row], score: scores[row])
            }
            found = LabelIssues(issues: issues, labels: columns.labels)
            self.columns = columns
            self.confident = confident
            self.flagged = flagged
        }

        func details(ofIssue index: Int) -> ReportValue {
            let row = flagged[0].rows[index]
            let quality = confident.quality(row)
            let filters = flaggedBy.filter { $0.rows.contains(row) }
            return .object(
                found.details(of: found.issues[index]) + [
                    .init(name: "normalized_margin", value: .number(quality.normalizedMargin)),
                    .init(name: "confidence_weighted_entropy", value: .number(quality.confidenceWeightedEntropy)),
                    .init(name: "found_by", value: .list(filters.map { .text($0.filter.rawValue) })),
                ])
        }
    }

    private func values(_ analysis: Analysis, _ data: MeasuredData) -> ReportValue {
        let rows = analysis.columns.rows
        let labels = analysis.columns.labels
        let issues = analysis.found.issues
        let joint = analysis.confident.joint
        return [
            "rows": .integer(rows.count), "of_rows": .integer(analysis.columns.labeled),
            "left_out": [
                "missing": .integer(analysis.columns.incomplete), "out_of_range": .integer(analysis.columns.outOfRange),
            ],
            "sums_off": .integer(analysis.columns.unnormalised), "issues": .integer(issues.count),
            "issues_interval": WilsonInterval.of(issues.count, in: rows.count),
            "splits": .list(analysis.found.splits(rows.map(\.split), data)),
            "pairs": .list(analysis.found.pairs),
            "thresholds": .object(
                zip(labels, analysis.confident.thresholds).map { .init(name: $0, value: ReportValue($1)) }),
            "scores": .list(issues.prefix(Self.maxListed).map { .number($0.score) }),
            "filters": filterTable(analysis, data).values(analysis.flagged),
            "confident_joint": labels.count > Self.maxJointClasses
                ? .null
                : [
                    "labels": .list(labels.map { .text($0) }),
                    "counts": .list(joint.calibrated.map { .list($0.map { .integer($0) }) }),
                ],
            "estimated_errors": .integer(joint.errors),
            "estimated_errors_interval": WilsonInterval.of(joint.errors, in: rows.count),
            "quality": .list(quality(analysis.confident, rows.map(\.split), data)),
        ]
    }

    private func filterTable(
        _ analysis: Analysis, _ data: MeasuredData
    ) -> FindingTable<(filter: ConfidentLearning.Filter, rows: [Int])> {
        let rows = analysis.columns.rows
        func location(_ index: Int) -> ReportValue {
            .object(data.splits[rows[index].split].qualifiedLocation(of: rows[index].row))
        }
        return [
            .text("filter", heading: "Filter") { $0.filter.rawValue },
            .count("issues", heading: "Labels") { $0.rows.count },
            .proportion("issues_interval", heading: "Share") { ($0.rows.count, of: rows.count) },
            .json("places") { .list($0.rows.prefix(Self.maxListed).map(location)) },
        ]
    }

    /// Returns the distribution of each label quality score, by split.
    private func quality(_ confident: ConfidentLearning, _ rows: [Int], _ data: MeasuredData) -> [ReportValue] {
        var scores = data.splits.map { _ in [LabelQuality]() }
        for (row, split) in rows.enumerated() { scores[split].append(confident.quality(row)) }
        return data.splits.indices.map { split in
            func spread(_ score: (LabelQuality) -> Double) -> ReportValue {
                Distribution(of: scores[split].map(score))?.reported ?? .null
            }
            return [
                "split": .text(data.splits[split].name), "self_confidence": spread(\.selfConfidence),
                "normalized_margin": spread(\.normalizedMargin),
                "confidence_weighted_entropy": spread(\.confidenceWeightedEntropy),
            ]
        }
    }
}
