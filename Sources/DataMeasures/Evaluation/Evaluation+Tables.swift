internal import DatasetReader
internal import QuorumCore
internal import Scoring
internal import TableIO

/// What the terminal, the page and the JSON all show.
extension Evaluation {
    var subject: String {
        "'\(truth.column.name)' in \(Wording.count(evaluated.rows.count, "row")) of \(evaluated.split.name)"
    }

    /// The corrected figures, a sentence for each model and subset, one for each model with runaways, one about terms
    /// and one about slices.
    var conclusions: [String] {
        let decisive = scores.filter {
            $0.metric == truth.decisiveMetric && $0.subset != .leaked && ($0.change != nil || models.count == 1)
        }
        var sentences = decisive.map { score in
            let start = (score.subset == .all ? "" : score.subset.title + ": ") + score.model
            let value = "\(score.metric.title) \(score.metric.text(score.estimate.value))"
            guard let change = score.change, let outcome = score.outcome else { return "\(start): \(value)" }
            let scope = comparesClips(members(of: score.subset)) ? " on these recordings" : ""
            let points = score.metric.points(change.estimate.value) + (score.metric.isShare ? " points" : "")
            if let leaning = score.leaning {
                return "\(start) has \(leaning == .better ? "fewer" : "more") word errors than \(models[0].name), "
                    + "\(Wording.count(score.errors.own)) against \(Wording.count(score.errors.baseline)) "
                    + "(\(value), \(points)), but the difference rests on too few rows to rule out chance"
            }
            let relation = outcome == .unclear ? "does not clearly differ from" : "is \(outcome.rawValue) than"
            return "\(start) \(relation) \(models[0].name)\(scope) (\(value), \(points))"
        }
        sentences.insert(contentsOf: figures.flatMap(\.conclusions), at: 0)
        sentences += runawayConclusions
        if let termConclusion { sentences.append(termConclusion) }
        guard models.count > 1, !slices.isEmpty else { return sentences }
        return sentences + [
            "\(slices.count(where: \.isWorse)) of \(Wording.count(slices.count, "slice")) with at least "
                + "\(Self.minSliceRows) rows got clearly worse"
        ]
    }

    var scoreTable: FindingTable<Score> {
        let change: FindingTable<Score> = [
            .number("difference") { $0.change?.estimate.value },
            .text(heading: "Change") { $0.metric.points($0.change?.estimate.value) },
            Self.intervalColumn("difference_interval") { $0.change?.estimate },
            .pValue("p", heading: "p") { $0.change?.p },
            .text("outcome") { $0.outcome?.rawValue }, .text("leaning") { $0.leaning?.rawValue },
        ]
        let own: FindingTable<Score> = [
            .text("subset") { $0.subset.rawValue }, .count("rows") { $0.rows },
            .text("metric") { $0.metric.rawValue }, .text(heading: "Metric") { $0.metric.title },
            .text("model", heading: "Model") { $0.model },
            .number("value") { $0.estimate.value }, .text(heading: "Score") { $0.metric.text($0.estimate.value) },
            Self.intervalColumn("interval") { $0.estimate },
        ]
        return FindingTable(columns: own.columns + (models.count > 1 ? change.columns : []))
    }

    var sliceTable: FindingTable<SliceScore> {
        let own: FindingTable<SliceScore> = [
            .text("column", heading: "Column") { $0.slice.column },
            .text("slice", heading: "Slice") { Excerpt.of($0.slice.value) },
            .count("rows", heading: "Rows") { $0.slice.members.count },
            .text("model", heading: "Model") { models[$0.model].name },
            .number("value") { $0.value }, .text(heading: "Score") { truth.decisiveMetric.text($0.value) },
        ]
        let change: FindingTable<SliceScore> = [
            .number("baseline") { $0.baseline }, .text(heading: "Baseline") { truth.decisiveMetric.text($0.baseline) },
            .pValue("p", heading: "p") { $0.p },
            .json("worse") { .bool($0.isWorse) },
            .json("examples") {
                exampleTable($0.model).values($0.isWorse ? worst(of: $0.slice.members, model: $0.model) : [])
            },
        ]
        return FindingTable(columns: own.columns + (models.count > 1 ? change.columns : []))
    }

    /// A table of indices into the evaluated rows.
    func exampleTable(_ model: Int) -> FindingTable<Int> {
        let split = evaluated.split
        let rows = evaluated.rows
        func column(_ key: String, _ heading: String, _ cell: @escaping (Int) -> String?) -> FindingColumn<Int> {
            .text(key, heading: heading) { cell(rows[$0]).map(Excerpt.of) }
        }
        var columns = [
            FindingColumn<Int>(
                headings: ["Row"], members: { split.location(of: rows[$0]) }, cells: { [split.place(of: rows[$0])] })
        ]
        if let ids = roles.id.flatMap({ split.table[$0.column] }) { columns.append(column("id", "ID", ids.text)) }
        if let texts = roles.text.flatMap({ split.table[$0.column] }), texts.name != truth.column.name {
            columns.append(column("text", "Text", texts.text))
        }
        columns.append(column("truth", "Truth", truth.column.text))
        if model > 0 {
            columns.append(column("baseline", models[0].name) { models[0].match.answers[$0].map(truth.value) })
        }
        columns.append(column("prediction", models[model].name) { models[model].match.answers[$0].map(truth.value) })
        return FindingTable(columns: columns)
    }

    private static func intervalColumn(
        _ key: String, _ estimate: @escaping (Score) -> BootstrapEstimate?
    ) -> FindingColumn<Score> {
        .custom(
            key, heading: "Interval", json: { (ends: [Double], _: ScoreMetric) in .list(ends.map(ReportValue.number)) },
            cell: { ends, metric in ends.map(metric.figure).joined(separator: " to ") },
            { score in estimate(score)?.interval.map { ([$0.low, $0.high], score.metric) } })
    }
}

extension Evaluation.Subset {
    var title: String {
        switch self {
        case .all: "All rows"
        case .notLeaked: "Without leaked rows"
        case .leaked: "Only leaked rows"
        case .newGroups: "Without leaked rows and shared groups"
        case .withoutRunaways: "Without runaways"
        }
    }
}

extension ScoreMetric {
    var title: String {
        switch self {
        case .wer, .cer, .f1, .mae, .der: rawValue.uppercased()
        case .macroF1: "macro F1"
        case .tau: "Kendall's tau"
        case .topChoice: "top choice"
        case .accuracy, .precision, .recall, .correct: rawValue
        }
    }

    /// A value without its unit. Shares are in percent.
    fileprivate func figure(_ value: Double) -> String {
        isShare ? Wording.decimal(value * 100, 1) : Wording.decimal(value, 2)
    }

    fileprivate func text(_ value: Double?) -> String {
        value.map { isShare ? Wording.percent($0) : figure($0) } ?? "–"
    }

    fileprivate func points(_ difference: Double?) -> String {
        difference.map { ($0 > 0 ? "+" : "") + figure($0) } ?? "–"
    }
}
