internal import DatasetReader
internal import MapReduce
internal import Statistics

/// `drift.columns`: finds columns whose distribution differs between splits, or from the reference.
///
/// Every column gets a population stability index (PSI) and a Jensen–Shannon distance, with one bin for missing values.
///
/// - Numeric columns are binned by the baseline's deciles. They also get a Kolmogorov–Smirnov test, the Wasserstein
///   distance after scaling to 0...1, and a chi-square test of the missing rate.
/// - Categorical columns get Pearson's chi-square test and Cramér's V.
///
/// Both the PSI and the p-value must cross their thresholds, because the PSI is noisy in small splits and any
/// difference is significant in large ones. P-values are adjusted over all columns and pairs (Benjamini–Hochberg).
struct ColumnDrift: Check {
    let id = "drift.columns"
    let title = "Feature drift"

    static let warnPSI = Threshold(
        "drift.columns.psi_warn", 0.1,
        "population stability index at which the check warns; by convention a moderate shift")
    static let failPSI = Threshold(
        "drift.columns.psi_fail", 0.25,
        "population stability index at which the check fails; by convention a large shift")
    static let significance = Threshold(
        "drift.columns.p", 0.001, "adjusted p-value below which a shift is significant")
    var thresholds: [Threshold] { [Self.warnPSI, Self.failPSI, Self.significance] }

    private static let maxCharts = 12

    private struct Comparison {
        let pair: DriftPair
        var drift: FeatureDrift
    }

    func measure(_ data: PartitionedData) throws -> Finding {
        let pairs = data.driftPairs
        guard !pairs.isEmpty else { return .skipped(data.reasonForNoDrift) }
        let columns = try pairs.mapTogether { pair in
            try data.featureKinds(in: pair.tables, label: false).map {
                (pair: pair, column: DriftingColumn($0.name, kind: $0.kind, in: pair))
            }
        }.flatMap { $0 }
        var comparisons = zip(columns, try data.drifts(id, of: columns.map(\.column))).compactMap { column, drift in
            drift.map { Comparison(pair: column.pair, drift: $0) }
        }
        guard !comparisons.isEmpty else { return .skipped("the splits share no numeric or categorical column") }
        let adjusted = BenjaminiHochberg.adjusted(comparisons.map(\.drift.p))
        for (index, p) in adjusted.enumerated() { comparisons[index].drift.adjustedP = p }
        comparisons.sort { ($1.drift.stabilityIndex, $0.drift.name) < ($0.drift.stabilityIndex, $1.drift.name) }
        let drifted = comparisons.filter {
            $0.drift.stabilityIndex >= data[Self.warnPSI] && $0.drift.adjustedP < data[Self.significance]
        }
        let isLarge = drifted.contains { $0.drift.stabilityIndex >= data[Self.failPSI] }
        return .measured(
            Measurement(
                verdict: isLarge ? .fail : drifted.isEmpty ? .pass : .warn, summary: summary(drifted, comparisons),
                advice: "Check these columns for a change of source, period or unit. Split randomly, or collect "
                    + "training data that matches production. If the shift is intended, break scores down by it.",
                values: ["columns": table.values(comparisons)],
                examples: examples(drifted, data),
                figures: [table.figure("Drift by column", comparisons)]
                    + drifted.prefix(Self.maxCharts).map { $0.drift.chart($0.pair) }))
    }

    private func summary(_ drifted: [Comparison], _ comparisons: [Comparison]) -> String {
        guard let worst = drifted.first else {
            return "no drift in \(Wording.count(Set(comparisons.map(\.drift.name)).count, "column"))"
        }
        return
            "\(Wording.count(Set(drifted.map(\.drift.name)).count, "column")) drifted; the largest shift is in "
            + "'\(worst.drift.name)' from \(worst.pair.base) to \(worst.pair.other) "
            + "(PSI \(Wording.decimal(worst.drift.stabilityIndex)))"
    }

    /// Returns the bin whose share changed the most in each drifted column.
    private func examples(_ drifted: [Comparison], _ data: PartitionedData) -> [ReportValue] {
        drifted.prefix(data.settings.exampleLimit).map { comparison in
            let bin = comparison.drift.bins.mostChanged
            let shares = comparison.drift.bins.shares(of: bin)
            return ReportValue(
                [.init(name: "column", value: .text(comparison.drift.name))] + comparison.pair.reported,
                adding: [
                    "values": .text(bin.label), "share_before": .number(shares.base),
                    "share_after": .number(shares.other),
                ])
        }
    }

    private var table: FindingTable<Comparison> {
        [
            .text("column", heading: "Column") { $0.drift.name },
            .group(DriftPair.table) { $0.pair },
            .group(FeatureDrift.table) { $0.drift },
        ]
    }
}
