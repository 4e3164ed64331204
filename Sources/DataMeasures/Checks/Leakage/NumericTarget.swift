internal import CoreAlgorithms
internal import DatasetReader
internal import QuorumCore
internal import Statistics
internal import TableIO

/// Implements `leakage.target` for a continuous label.
///
/// Each column alone predicts the label in 5-fold cross-validation, with a regression tree for numbers and the mean
/// label for categories. Numbers that repeat are also tried as categories (`NumericCategories`).
///
/// The check fails if the lower 95 % bound of the predictive power score reaches 0.95, which means that the column
/// restates the label. A column with the same rank order as the label also fails, however heavy the tails of either are
/// (`Monotonicity`).
struct NumericTarget: TargetModel {
    let labelKind = "number"
    let label: String
    let group: String?

    /// The strata are the deciles of the sampled training labels.
    private static let strataCount = 10

    /// The label of each row; NaN if it has none.
    private func numbers(_ data: MeasuredData, _ split: Int) -> [Double] {
        data.splits[split].table[label]?.asNumbers() ?? Array(repeating: .nan, count: data.splits[split].rowCount)
    }

    func labeledRows(in part: MeasuredData, split: Int) -> [Bool] { numbers(part, split).map(\.isFinite) }

    func strata(in part: MeasuredData, split: Int, _ ranking: TargetRanking) -> [Int32] {
        let bins = QuantileBins(edges: ranking.strataEdges)
        return numbers(part, split).map { $0.isFinite ? Int32(bins.bin(of: $0)) : -1 }
    }

    func ranking(of names: [String], _ data: MeasuredData, rows: [Int]) -> TargetRanking.Outcome {
        let split = data.splits[data.trainingSplit]
        let validation = validation(data, data.trainingSplit, rows)
        guard validation.targets.contains(where: { $0 != validation.targets[0] }) else {
            return .skipped("all labels of split '\(split.name)' are the same number")
        }
        let (text, audio) = (data.roles.text?.column, data.roles.audio?.column)
        let ranked = parallelMap(names.count, threads: data.settings.threads) { index in
            let name = names[index]
            return RegressionFeature.of(
                split.table[name]!, rows, validation, isText: name == text, isRecording: name == audio)
        }.flatMap { $0 }.sorted(by: RegressionFeature.comesBefore)
        guard let best = ranked.first else { return .noColumn }
        let suspects = ranked.filter { $0.isLeak || ($0.power ?? 0) >= data[TargetLeakage.warnPower, $0.name] }
        let strong = ranked.filter {
            $0.kind == .value && ($0.power ?? 0) >= data[TargetLeakage.warnPowerDrop, $0.name]
        }
        let bins = QuantileBins(RadixSort.sorted(split.table[label]!.asNumbers(rows)!), bins: Self.strataCount)
        // All features of a column make one finding, which describes the most telling feature.
        let telling = suspects.filter(\.isLeak) + suspects.filter { !$0.isLeak }
        let alarms = telling.map { feature in
            TargetRanking.finding(
                feature.name, power: feature.power, isLeak: feature.isLeak,
                statement: statement(telling.first { $0.name == feature.name }!))
        }
        return .ranked(
            TargetRanking(
                findings: alarms
                    + strong.compactMap {
                        TargetRanking.nearFinding($0.name, power: $0.power, statement: statement($0), data)
                    },
                overview: "no column leaks the label; the best predictor, '\(best.name)', removes "
                    + "\(Wording.decimal(best.power.map { $0 * 100 }, 1)) % of the baseline error",
                features: table.values(ranked.prefix(TargetLeakage.maxListed)),
                figure: table.figure("Predictive power of each column", ranked.prefix(20)),
                strongColumns: strong.map(\.name), strataCount: bins.count, strataEdges: bins.edges))
    }

    func powers(of names: [String], _ data: MeasuredData, split: Int, rows: [Int]) -> [Double?] {
        let validation = validation(data, split, rows)
        let columns = names.map { data.splits[split].table[$0]! }
        return parallelMap(columns.count, threads: data.settings.threads) { index in
            RegressionFeature.of(columns[index], rows, validation, isText: false, isRecording: false)
                .first { $0.kind == .value }?.power
        }
    }

    /// Keeps the rows in the sample's order, which depends only on their content, so that sums are reproducible.
    private func validation(_ data: MeasuredData, _ split: Int, _ rows: [Int]) -> RegressionCrossValidation {
        RegressionCrossValidation(
            labels: data.splits[split].table[label]!.asNumbers(rows)!,
            folds: TargetLeakage.folds(of: rows, in: split, data, group: group), foldCount: TargetLeakage.folds)
    }

    private func statement(_ feature: RegressionFeature) -> Message {
        let (name, power) = (feature.description, feature.power ?? .nan)
        return feature.kind == .order
            ? "\(name) predicts '\(label)' and removes \(percent: power) of the rank deviation"
            : "\(name) predicts '\(label)' and removes \(percent: power) of the baseline error"
    }

    private var table: FindingTable<RegressionFeature> {
        [
            .text("feature", heading: "Column") { $0.name },
            .text("kind", heading: "Feature") { $0.kind.rawValue },
            .text("token", heading: "Token") { $0.token?.reported },
            .number("mae", heading: "Mean absolute error") { $0.error },
            .number("baseline_mae", heading: "Baseline error") { $0.baseline },
            .number("pps", heading: "Predictive power") { $0.power },
            .interval("pps_interval", heading: "95 % interval") { $0.interval },
        ]
    }
}
