internal import DatasetReader
internal import MapReduce
internal import RowAnalysis
internal import Statistics

/// `drift.labels`: finds label distributions that differ between splits, or from the reference.
///
/// It uses the same metrics as `drift.columns` and adds a Wilson interval for each label's share.
struct LabelDrift: Check {
    let id = "drift.labels"
    let title = "Label drift"
    let approach = CheckApproach.estimate
    let problemTitle = "Label shares that differ between splits"
    let needs: [MissingInput] = [.label]
    let traits: Set<CheckTrait> = [.countsLabels, .judgesLabels]
    let advice = "Split the data again, or judge a model on each label separately."

    static let warnPSI = Threshold(
        "drift.labels.psi_warn", 0.1,
        "population stability index at which the check warns; by convention a moderate shift")
    static let failPSI = Threshold(
        "drift.labels.psi_fail", 0.25,
        "population stability index at which the check fails; by convention a large shift")
    static let significance = Threshold(
        "drift.labels.p", 0.001, "adjusted p-value below which a shift is significant")
    var thresholds: [Threshold] { [Self.warnPSI, Self.failPSI, Self.significance] }

    private static let maxListed = 100

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        let label = data.labelColumn!
        if data.schema.isMultiLabel { return try data.measureTags(with: self) }
        let pairs = data.driftPairs.filter { $0.tables.allSatisfy(data.hasLabels) }
        guard !pairs.isEmpty else {
            let unlabeled = data.splits.indices.first { !data.hasLabels($0) }.map { data.splits[$0].name }
            return .skipped(unlabeled.map { "split '\($0)' has no labels to compare" } ?? data.reasonForNoDrift)
        }
        let columns = try pairs.mapTogether { pair in
            try data.featureKind(label, in: pair.tables).map {
                (pair: pair, column: DriftingColumn(label, kind: $0, in: pair))
            }
        }.compactMap { $0 }
        let (designs, drifts) = try together(data.splitDesigns) {
            try data.drifts(id, of: columns.map(\.column), maxListed: Self.maxListed)
        }
        var found = zip(columns, drifts).compactMap { column, drift in
            drift.map { (pair: column.pair, drift: $0.judged(by: designs[column.pair])) }
        }
        guard !found.isEmpty else { return .skipped("the splits have no comparable labels") }
        let adjusted = BenjaminiHochberg.adjusted(found.map(\.drift.p))
        for (index, p) in adjusted.enumerated() { found[index].drift.adjustedP = p }
        let drifted = found.filter {
            $0.drift.stabilityIndex >= data[Self.warnPSI] && $0.drift.adjustedP < data[Self.significance]
        }
        let worst = (drifted.isEmpty ? found : drifted).max { $0.drift.stabilityIndex < $1.drift.stabilityIndex }!
        let findings = found.map { pair, drift in
            let isDrifted = drifted.contains { $0.pair.tables == pair.tables }
            let verdict = Verdict(fails: isDrifted && drift.stabilityIndex >= data[Self.failPSI], warns: isDrifted)
            return data.finding(
                designs[pair].limiting(verdict), .init(drift.stabilityIndex, unit: "PSI"), in: pair.tables,
                column: label)
        }
        let design = designs[worst.pair].flatMap { $0.kind == .random ? nil : $0 }
        // Partly labeled splits are common, so only another scale counts.
        let scaled = designs.lazy.compactMap { design in
            design.breaks[label].flatMap { $0 == .empty ? nil : $0.symptom(of: label, in: design.split, data) }
        }.first
        let sound = design.map { "no more label drift than a split \($0.description) explains," } ?? "no label drift"
        let advice =
            design == nil
            ? "Check that '\(label)' has the same unit and meaning in both splits. If so, use a stratified split, or "
                + "reweight and calibrate the model for the expected distribution."
            : design.adviceOnShift
        let detail =
            "from \(worst.pair.base) to \(worst.pair.other) (PSI \(Wording.decimal(worst.drift.stabilityIndex)))"
        return .measured(
            Measurement(
                verdict: scaled?.verdict ?? findings.map(\.verdict).max()!,
                summary: scaled?.summary
                    ?? (drifted.isEmpty ? "\(sound) \(detail)" : "the label distribution shifts \(detail)"),
                advice: scaled?.advice ?? advice,
                values: ["column": .text(label), "pairs": table.values(found)],
                figures: found.map { $0.drift.chart($0.pair) },
                findings: (scaled?.findings ?? []) + findings))
    }

    private var table: FindingTable<(pair: DriftPair, drift: FeatureDrift)> {
        [
            .group(DriftPair.table) { $0.pair },
            .group(FeatureDrift.table) { $0.drift },
            .json("labels") { labelCounts($0.drift) },
        ]
    }

    private func labelCounts(_ drift: FeatureDrift) -> ReportValue {
        let table: FindingTable<BinShift.Bin> = [
            .text("label") { $0.label },
            .count("before") { $0.base },
            .count("after") { $0.other },
            .proportion("before_interval") { ($0.base, of: drift.bins.baseRows) },
            .proportion("after_interval") { ($0.other, of: drift.bins.otherRows) },
        ]
        return table.values(drift.bins.listed)
    }
}
