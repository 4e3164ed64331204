internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import RowAnalysis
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
///
/// A split by group or by time is judged by its kind. A column that is empty or on another scale fails in any
/// split, and one that a split lacks warns.
struct ColumnDrift: Check {
    let id = "drift.columns"
    let title = "Feature drift"
    let approach = CheckApproach.estimate
    let problemTitle = "Columns that differ between splits"
    let traits: Set<CheckTrait> = [.findsDrift, .describesDistribution]
    let tier = Tier.observation
    let advice = "Look for a change of source, period or unit. If it is not intended, split at random."

    static let warnPSI = Threshold(
        "drift.columns.psi_warn", 0.1,
        "population stability index at which the check warns; by convention a moderate shift", isPerColumn: true)
    static let failPSI = Threshold(
        "drift.columns.psi_fail", 0.25,
        "population stability index at which the check fails; by convention a large shift", isPerColumn: true)
    static let significance = Threshold(
        "drift.columns.p", 0.001, "adjusted p-value below which a shift is significant", isPerColumn: true)
    var thresholds: [Threshold] { [Self.warnPSI, Self.failPSI, Self.significance] }

    private static let maxCharts = 12

    private struct Comparison {
        let pair: DriftPair
        let design: SplitDesign?
        var drift: FeatureDrift
    }

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        let pairs = data.driftPairs
        guard !pairs.isEmpty else { return .missingInput(.splitsOrReference) }
        let columns = try pairs.mapTogether { pair in
            try data.featureKinds(in: pair.tables, label: false).map {
                (pair: pair, column: DriftingColumn($0.name, kind: $0.kind, in: pair))
            }
        }.flatMap { $0 }
        let (designs, drifts) = try together(data.splitDesigns) { try data.drifts(id, of: columns.map(\.column)) }
        var comparisons = zip(columns, drifts).compactMap { column, drift in
            drift.map {
                Comparison(pair: column.pair, design: designs[column.pair], drift: $0.judged(by: designs[column.pair]))
            }
        }
        let broken = designs.flatMap { breaks($0, data) }
        let absent = absentColumns(data)
        guard !comparisons.isEmpty || !broken.isEmpty || !absent.isEmpty else {
            return .skipped("the splits share no numeric or categorical column")
        }
        let adjusted = BenjaminiHochberg.adjusted(comparisons.map(\.drift.p))
        for (index, p) in adjusted.enumerated() { comparisons[index].drift.adjustedP = p }
        comparisons.sort { ($1.drift.stabilityIndex, $0.drift.name) < ($0.drift.stabilityIndex, $1.drift.name) }
        let drifted = comparisons.filter {
            verdict($0, data) > .pass
        }
        var findings = broken + absent.joined()
        var shifts: [Finding] = []
        for comparison in comparisons
        where comparison.drift.stabilityIndex >= data[Self.warnPSI, comparison.drift.name] / 2 {
            let shift = finding(comparison, data)
            // A column that is broken has one finding, which says by how much it has drifted.
            if let index = findings.firstIndex(where: { $0.column == shift.column && $0.splits == shift.splits }) {
                findings[index].size = shift.size
            } else {
                shifts.append(shift)
            }
        }
        var measurement = Measurement(
            listing: findings + shifts, overview: summaryWithoutDrift(comparisons), exampleLimit: 0)
        measurement.columns = findings.compactMap(\.column) + drifted.map(\.drift.name)
        measurement.values = ["columns": table.values(comparisons)]
        measurement.examples = examples(drifted, data)
        measurement.figures +=
            [table.figure("Drift by column", comparisons)]
            + drifted.prefix(Self.maxCharts).map { $0.drift.chart($0.pair) }
        return .measured(measurement)
    }

    private func verdict(_ comparison: Comparison, _ data: PartitionedData) -> Verdict {
        let drift = comparison.drift
        let name = comparison.drift.name
        guard drift.stabilityIndex >= data[Self.warnPSI, name], drift.adjustedP < data[Self.significance, name] else {
            return .pass
        }
        return comparison.design.limiting(drift.stabilityIndex >= data[Self.failPSI, name] ? .fail : .warn)
    }

    private func summaryWithoutDrift(_ comparisons: [Comparison]) -> String {
        let design = comparisons.lazy.compactMap(\.design).first { $0.kind != .random }
        return "no drift in \(Wording.count(Set(comparisons.map(\.drift.name)).count, "column"))"
            + (design.map { ", beyond what a split \($0.description) explains" } ?? "")
    }

    private func finding(_ comparison: Comparison, _ data: PartitionedData) -> Finding {
        let drift = comparison.drift
        return data.finding(
            verdict(comparison, data), .init(drift.stabilityIndex, unit: "PSI"), in: comparison.pair.tables,
            column: drift.name, statement: drift.statement(comparison.pair),
            advice: Message("Look for a change of source, period or unit. \(comparison.design.adviceOnShift)")
        ).with(statistic: drift.statistic)
    }

    private func breaks(_ design: SplitDesign, _ data: PartitionedData) -> [Finding] {
        design.breaks.filter { $0.key != data.labelColumn }.sorted { $0.key < $1.key }
            .map { $1.finding(of: $0, in: design.split, data) }
    }

    /// Returns the findings of each labeled split that lacks inputs. An unlabeled one may also withhold other targets.
    private func absentColumns(_ data: PartitionedData) -> [[Finding]] {
        guard !data.schema.hasParts, data.roles.input.isEmpty else { return [] }
        let training = data.splits[data.trainingSplit]
        return data.splits.indices.filter(data.hasLabels).compactMap { split in
            let absent = training.columnNames.filter { name in
                data.outline.type(of: name, in: split) == nil && data.isFeature(name) && !data.hasRole(name)
                    && !data.roles.isProbability(name)
            }
            guard !absent.isEmpty else { return nil }
            let name = data.splits[split].name
            return absent.map {
                Finding(
                    verdict: .warn, column: $0, splits: [training.name, name], kind: "absent", size: .whole,
                    statement: "\(name) lacks '\($0)', which \(training.name) has",
                    advice: "A model cannot score rows that lack its inputs. Add the columns, or do not train on them.",
                    tier: .defect, requiresKind: true)
            }
        }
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
