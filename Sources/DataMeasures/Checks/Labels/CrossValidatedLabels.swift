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

    /// Where one class dominates, a model is sure of most rows without having learned anything.
    private static let minSkill = 0.1
    private static let minRows = 100
    private static let maxClasses = 1000
    private static let alternative = "give a model's probabilities with \(option: .probabilities, "PREFIX")"

    private let data: MeasuredData
    private let labeled: LabeledRows
    private let model: LabelModel
    private let audit: LabelAudit

    static func measure(_ data: PartitionedData, label: String) throws -> CheckOutcome {
        let kind = try data.labelKind()!
        if let reason = try kind.reasonForNoClasses(in: label) ?? reasonToSkip(data, classes: kind.count) {
            return .skipped(reason)
        }
        guard let whole = try data.inMemory else {
            return .skipped("without probabilities, this check runs only on one machine, in quorum measure")
        }
        let models = try LabelModel.all(for: data, whole)
        let rows = data.splits.indices.filter(data.hasLabels).reduce(0) { $0 + data.splits[$1].rowCount }
        let affordable = models.prefix { data.settings.isThorough || rows <= $0.maxDefaultRows(classes: kind.count) }
        let untried = models.dropFirst(affordable.count).first.map {
            "above \(Wording.count($0.maxDefaultRows(classes: kind.count), "row")) like these, \($0.name) is trained "
                + "only with \(option: .thorough)"
        }
        let noModel = untried ?? "there are no texts, vectors or feature columns to learn from; \(alternative)"
        guard !affordable.isEmpty else { return .skipped(noModel) }

        let labeled = LabeledRows(whole)
        guard labeled.labels.count > 1, labeled.rows.count >= max(minRows, labeled.total / 2) else {
            return .skipped("the labels have too few rows to learn from, apart from copies and rows of the same group")
        }
        let results = affordable.compactMap { model in
            model.predictions(for: labeled, in: whole).map {
                Self(data: whole, labeled: labeled, model: model, audit: LabelAudit($0))
            }
        }
        guard let best = results.max(by: { $0.audit.skill < $1.audit.skill }) else { return .skipped(noModel) }
        guard best.audit.skill >= minSkill, best.audit.sensitivity >= data[minSensitivity] else {
            return .skipped("\(best.performance), too weak to judge them; \(untried ?? best.remedy)")
        }
        return .measured(best.measurement(note: untried))
    }

    private static func reasonToSkip(_ data: PartitionedData, classes: Int) throws -> String? {
        if let reason = try data.reasonRowsAreVotes() { return reason }
        if data.schema.isMultiLabel || data.schema.hasSingleTags { return "an example can have several labels" }
        if data.rowCount < minRows { return "it takes \(minRows) labeled rows to train a model" }
        return (2...maxClasses).contains(classes)
            ? nil : "a model is trained for 2 to \(Wording.count(maxClasses)) labels, not \(Wording.count(classes))"
    }

    private var baseline: Double { labeled.folds.shares.max()! }

    private var performance: String {
        "\(model.name) predicts \(Wording.percent(audit.accuracy)) of the labels "
            + "(guessing: \(Wording.percent(baseline)))"
    }

    private var remedy: String {
        if case .words = model { "try \(option: .embed, "MODEL"), or \(Self.alternative)" } else { Self.alternative }
    }

    private func measurement(note: String?) -> Measurement {
        let issues = audit.doubts.map { doubt in
            LabelIssues.Issue(
                split: labeled.rows[doubt.row].split, row: labeled.rows[doubt.row].index,
                given: labeled.folds.labels[doubt.row], suggested: doubt.suggested, score: doubt.confidence)
        }
        let found = LabelIssues(issues: issues, labels: labeled.labels)
        let areMany = Double(issues.count) >= data[LabelErrors.warnShare] * Double(labeled.rows.count)
        return Measurement(
            verdict: areMany && audit.isSignificant || noisySplit != nil ? .warn : .pass,
            // The doubts of a model that avoids less than half of the mistakes of guessing are mostly its own mistakes.
            isMinor: noisySplit == nil && 2 * audit.accuracy < 1 + baseline,
            summary: ([headline, performance] + omissions + [note].compactMap { $0 }).joined(separator: "; "),
            advice: "Have people review these rows in the order listed, starting with test splits. The model is "
                + "simple, so do not drop or relabel rows on its word alone. If the labels are recorded outcomes, "
                + "these rows may only be surprising.",
            values: values(found),
            examples: issues.prefix(data.settings.exampleLimit).map { issue in
                let cells = data.example(split: issue.split, row: issue.row).filter { $0.name != "label" }
                return .object(cells + found.details(of: issue))
            },
            figures: found.figures, rows: { found.flaggedRows(column: data.labelColumn, areSurplus: false) },
            findings: [data.finding(.warn, .init(rows: issues.count, of: labeled.rows.count), column: data.labelColumn)]
        )
    }

    /// A split with far more doubts than the others. A large, clean training split would hide it.
    private var noisySplit: (name: String, doubts: Int, rows: Int)? {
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

    private var headline: String {
        let count = audit.doubts.count
        let labels = Wording.count(labeled.rows.count, "label")
        if let (name, doubts, rows) = noisySplit {
            return "\(Wording.count(count, "likely error")) in \(labels), \(Wording.count(doubts)) of them in the "
                + "\(Wording.count(rows, "row")) of \(name)"
        }
        if count == 0 { return "no label stands out as wrong" }
        return audit.isSignificant
            ? "\(Wording.count(count, "likely error")) in \(labels)"
            : "\(Wording.count(count)) of \(labels) flagged, which the model's own mistakes can explain"
    }

    private var omissions: [String] {
        [(labeled.rare, "with a rare label"), (labeled.withoutVector, "without a vector")].filter { $0.0 > 0 }
            .map { "\(Wording.count($0, "row")) \($1) left out" }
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
            ],
        ]
    }
}
