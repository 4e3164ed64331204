internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import Statistics
internal import TableIO

/// `leakage.preprocessing`: finds columns that were scaled before the data was split.
///
/// A scaler fitted on all rows leaks test statistics into training. It leaves a trace: across all splits the column has
/// mean 0 and standard deviation 1, or ranges from exactly 0 to exactly 1, but in the training split alone it does not.
struct PreprocessingLeakage: Check {
    let id = "leakage.preprocessing"
    let title = "Preprocessing leakage"
    let approach = CheckApproach.estimate
    let needs: [MissingInput] = [.splits]
    let traits: Set<CheckTrait> = []
    let tier = Tier.observation
    let advice = "Split first, then fit the scaler on the training rows alone and apply it to the others."

    /// The tolerance for a mean of 0 and a standard deviation of 1. Single precision leaves an error of about 1e-7.
    private static let tolerance = 1e-5
    private static let minRows = 20

    enum Scaling: String { case standardised, minmax }

    private struct ScaledColumn {
        let name: String
        let scaling: Scaling
        let all: Moments
        let train: Moments
    }

    /// The moments of a column in one split.
    private struct ColumnMoments: Mergeable {
        /// Nil if the column is empty or contains anything other than finite numbers.
        private(set) var moments: Moments?
        private var isEmpty = false

        init(_ column: Column) {
            guard let keys = column.sortKeys(as: .reals) else { return }
            isEmpty = keys.isEmpty
            // Summing in sorted order makes the result independent of row order.
            moments = Moments(sorted: SortedKeys(keys).keys.map { SortKey.real($0) })
        }

        mutating func merge(_ other: ColumnMoments) {
            guard !other.isEmpty else { return }
            if isEmpty { self = other } else { moments = other.moments.flatMap { moments?.merged(with: $0) } }
        }
    }

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        let train = data.trainingSplit
        let names = data.splits[train].columnNames.filter {
            data.hasColumn($0) && !data.hasRole($0) && !data.outline.bookkeeping.contains($0)
        }
        let columns = try data.parts.reduce("\(id).moments") { part in
            names.map { name in part.splits.map { ColumnMoments($0.table[name]!) } }
        }.get()
        var found: [ScaledColumn] = []
        var measured = 0
        for (name, column) in zip(names, columns) {
            let splits = column.map(\.moments)
            guard !splits.contains(where: { $0 == nil }) else { continue }
            measured += 1
            let all = splits.dropFirst().reduce(splits[0]!) { $0.merged(with: $1!) }
            if let scaling = Self.scaling(all: all, train: splits[train]!) {
                found.append(ScaledColumn(name: name, scaling: scaling, all: all, train: splits[train]!))
            }
        }
        guard measured > 0 else { return .skipped("no numeric column is in all splits") }
        let findings = found.map {
            data.finding(
                $0.scaling == .standardised ? .fail : .warn, .whole, column: $0.name,
                statement: statement($0, training: data.splits[train].name))
        }
        return .measured(
            Measurement(
                findings: findings, overview: "no column was scaled before splitting",
                values: ["columns": table.values(found), "measured": .integer(measured)],
                figures: found.isEmpty ? [] : [table.figure("Scaled columns", found)]))
    }

    private func statement(_ column: ScaledColumn, training: String) -> Message {
        switch column.scaling {
        case .standardised:
            return "'\(column.name)' was scaled before splitting: its mean and standard deviation are 0 and 1 over all "
                + "splits, but \(decimal: column.train.mean, 4) and \(decimal: column.train.deviation, 4) in \(training)"
        case .minmax:
            return "'\(column.name)' was scaled before splitting: it ranges from 0 to 1 over all splits, but from "
                + "\(decimal: column.train.min, 4) to \(decimal: column.train.max, 4) in \(training)"
        }
    }

    private static func scaling(all: Moments, train: Moments) -> Scaling? {
        guard train.count >= minRows, all.count > train.count else { return nil }
        if abs(all.mean) < tolerance, all.hasUnitVariance(within: tolerance) {
            return abs(train.mean) > 10 * tolerance || !train.hasUnitVariance(within: 10 * tolerance)
                ? .standardised : nil
        }
        let hasValuesBetween = all.hasFractions
        if all.min == 0, all.max == 1, hasValuesBetween, train.min > 0 || train.max < 1 { return .minmax }
        return nil
    }

    private var table: FindingTable<ScaledColumn> {
        func cell(_ moments: Moments) -> String {
            "\(Wording.decimal(moments.mean, 6)) ± \(Wording.decimal(moments.deviation, 6))"
        }
        return [
            .text("column", heading: "Column") { $0.name },
            .text("scaling", heading: "Scaling") { $0.scaling.rawValue },
            .custom("all", heading: "All splits (mean ± SD)", json: \.reported, cell: cell) { $0.all },
            .custom("train", heading: "Training (mean ± SD)", json: \.reported, cell: cell) { $0.train },
        ]
    }
}
