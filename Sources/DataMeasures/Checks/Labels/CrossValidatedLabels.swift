internal import DatasetReader
internal import Foundation
internal import LabelModels
internal import MapReduce
internal import QuorumCore

/// `labels.errors` for a dataset without probabilities: trains a model, and reports the labels that it doubts.
struct CrossValidatedLabels {
    static let minSensitivity = Threshold(
        "labels.errors.min_sensitivity", 0.45,
        "share of randomly replaced labels that Quorum's own model must be able to notice; a weaker one judges none",
        within: 0...1)

    /// About a minute's work: 200,000 rows with 100 labels take 8 CPU seconds.
    static let maxPredictions = SearchLimit("labels.errors.max_predictions", 200_000_000, "labeled rows times labels")

    private static let minRows = 100
    private static let maxClasses = 1000
    private static let alternative = "give a model's probabilities with \(option: .probabilities, "PREFIX")"

    private typealias NoisySplit = (name: String, doubts: Int, rows: Int)

    private let data: MeasuredData
    private let labeled: LabeledRows
    private let trained: TrainedLabelModel

    private var model: LabelModel { trained.model }
    private var audit: LabelAudit { trained.audit }

    static func measure(_ data: PartitionedData, label: String) throws -> CheckOutcome {
        let kind = try data.labelKind()!
        if let reason = try kind.reasonForNoClasses(in: label) ?? reasonToSkip(data, classes: kind.count) {
            return .skipped(reason)
        }
        guard let whole = try data.inMemory else {
            return .omitted(
                "without probabilities, this check runs only on one machine, in quorum measure",
                SearchGap(subject: LabelErrors.gapSubject, cause: .distributedJob))
        }
        let models = try LabelModel.all(for: data, whole)
        let noModel = "there are no texts, vectors or feature columns to learn from; \(alternative)"
        guard !models.isEmpty else { return .skipped(noModel) }

        let labeled = LabeledRows(whole, maxRows: data[maxPredictions] / kind.count)
        guard labeled.labels.count > 1, labeled.rows.count >= max(minRows, (labeled.total - labeled.beyondLimit) / 2)
        else {
            return skipped(
                "the labels have too few rows to learn from, apart from copies and rows of the same group",
                isForSize: labeled.beyondLimit > 0)
        }
        let candidates = models.compactMap { TrainedLabelModel($0, for: labeled, in: whole) }
        guard var best = candidates.max(by: { $0.audit.skill < $1.audit.skill }) else { return .skipped(noModel) }
        if best.isAdequate { best.auditAllRows() }
        let result = Self(data: whole, labeled: labeled, trained: best)
        guard best.isAdequate else {
            return skipped(
                "\(result.performance), too weak to judge them; \(result.remedy)",
                isForSize: labeled.beyondLimit > 0 || candidates.contains(where: \.wasStoppedByLimit))
        }
        return .measured(result.measurement)
    }

    /// - Parameter isForSize: Whether the check might have run without its limit.
    private static func skipped(_ reason: String, isForSize: Bool) -> CheckOutcome {
        guard isForSize else { return .skipped(reason) }
        return .omitted(
            "\(reason); all rows are used only with \(option: .thorough)", SearchGap(subject: LabelErrors.gapSubject))
    }

    private static func reasonToSkip(_ data: PartitionedData, classes: Int) throws -> String? {
        if let reason = try data.reasonRowsAreVotes() { return reason }
        if data.schema.isMultiLabel || data.schema.hasSingleTags { return "an example can have several labels" }
        if data.rowCount < minRows { return "it takes \(minRows) labeled rows to train a model" }
        return (2...maxClasses).contains(classes)
            ? nil : "a model is trained for 2 to \(Wording.count(maxClasses)) labels, not \(Wording.count(classes))"
    }

    private var baseline: Double { labeled.folds.shares.max()! }

    private var performance: Message {
        trained.trainingRowCount < labeled.rows.count
            ? "\(model.name), trained on \(count: trained.trainingRowCount) rows, predicts \(percent: audit.accuracy) of "
                + "the labels (guessing: \(percent: baseline))"
            : "\(model.name) predicts \(percent: audit.accuracy) of the labels (guessing: \(percent: baseline))"
    }

    private var remedy: String {
        if case .words = model { "try \(option: .embed, "MODEL"), or \(Self.alternative)" } else { Self.alternative }
    }

    private var measurement: Measurement {
        let issues = audit.doubts.map { doubt in
            LabelIssues.Issue(
                split: labeled.rows[doubt.row].split, row: labeled.rows[doubt.row].index,
                given: labeled.folds.labels[doubt.row], suggested: doubt.suggested, score: doubt.confidence)
        }
        let found = LabelIssues(issues: issues, labels: labeled.labels)
        let areMany = Double(issues.count) >= data[LabelErrors.warnShare] * Double(labeled.rows.count)
        let noisySplit = noisySplit
        let unsearched = SearchGap.Rows(count: labeled.beyondLimit, total: labeled.total)
        let examples = issues.prefix(data.settings.exampleLimit).map { issue in
            let cells = data.example(split: issue.split, row: issue.row).filter { $0.name != "label" }
            return ReportValue.object(cells + found.details(of: issue))
        }
        let finding = data.finding(
            Verdict(warns: areMany && audit.isSignificant || noisySplit != nil),
            .init(rows: issues.count, of: labeled.rows.count), column: data.labelColumn,
            statement: statement(found, noisySplit: noisySplit),
            advice: "Have people review these rows in the order listed, starting with test splits. The model is "
                + "simple, so do not drop or relabel rows on its word alone. If the labels are recorded outcomes, "
                + "these rows may only be surprising."
        ).with(examples: Array(examples.prefix(2)))
        return Measurement(
            findings: [finding], overview: finding.statement.text, caveats: [performance] + omissions,
            values: values(found), examples: examples,
            figures: found.figures, rows: { found.flaggedRows(column: data.labelColumn, areSurplus: false) },
            gaps: unsearched.count > 0 ? [SearchGap(subject: LabelErrors.gapSubject, rows: unsearched)] : []
        )
    }

    /// A split with far more doubts than the others. A large, clean training split would hide it.
    private var noisySplit: NoisySplit? {
        for (index, split) in data.splits.enumerated() {
            let rows = labeled.rows.count { $0.split == index }
            let doubts = audit.doubts.count { labeled.rows[$0.row].split == index }
            guard doubts > 0, rows < labeled.rows.count else { continue }
            let others = Double(audit.doubts.count - doubts + 1) / Double(labeled.rows.count - rows)
            let found = Double(doubts)
            let expected = max(others, data[LabelErrors.warnShare]) * Double(rows)
            // Chernoff's bound on the upper tail of a Poisson distribution.
            let p = exp(found - expected - found * log(found / expected))
            if found >= 3 * expected, p < 0.001 { return (split.name, doubts, rows) }
        }
        return nil
    }

    private func statement(_ found: LabelIssues, noisySplit: NoisySplit?) -> Message {
        let (count, judged) = (found.issues.count, labeled.rows.count)
        if let (name, doubts, rows) = noisySplit {
            return
                "\(found.statement(judged: judged)), with \(count: doubts) of them in the \(count: rows) rows of \(name)"
        }
        return count == 0 || audit.isSignificant
            ? found.statement(judged: judged)
            : "\(count: count) of \(count: judged) labels flagged, which the model's own mistakes can explain"
    }

    private var omissions: [Message] {
        let (rare, withoutVector, beyond) = (labeled.rare, labeled.withoutVector, labeled.beyondLimit)
        return [
            (rare, Message("\(count: rare) row\(plural: rare) with a rare label left out")),
            (withoutVector, Message("\(count: withoutVector) row\(plural: withoutVector) without a vector left out")),
            (beyond, Message("\(count: beyond) row\(plural: beyond) beyond the limit on size left out")),
        ].filter { $0.0 > 0 }.map(\.1)
    }

    private func values(_ found: LabelIssues) -> ReportValue {
        let rows = labeled.rows.count
        return [
            "rows": .integer(rows), "of_rows": .integer(labeled.total),
            "left_out": ["missing": .integer(labeled.withoutVector), "rare": .integer(labeled.rare)],
            "issues": .integer(found.issues.count), "issues_interval": WilsonInterval.of(found.issues.count, in: rows),
            "splits": .list(found.splits(labeled.rows.map(\.split), data)), "pairs": .list(found.pairs),
            "model": [
                "input": .text(model.input), "folds": .integer(Folds.count), "accuracy": .number(audit.accuracy),
                "baseline": .number(baseline), "skill": .number(audit.skill), "sensitivity": .number(audit.sensitivity),
                "training_rows": .integer(trained.trainingRowCount),
            ],
        ]
    }
}
