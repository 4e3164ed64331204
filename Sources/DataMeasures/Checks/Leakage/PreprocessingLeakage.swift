internal import DatasetReader
internal import TableIO

/// `leakage.preprocessing`: finds columns that were scaled before the data was split.
///
/// A scaler fitted on all rows leaks test statistics into training. It leaves a trace: across all splits the column has
/// mean 0 and standard deviation 1, or ranges from exactly 0 to exactly 1, but in the training split alone it does not.
struct PreprocessingLeakage: InMemoryCheck {
    let id = "leakage.preprocessing"
    let title = "Preprocessing leakage"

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

    func measure(_ data: MeasuredData) -> Finding {
        guard data.splits.count > 1 else { return .missingInput(.splits) }
        let train = data.trainingSplit
        var found: [ScaledColumn] = []
        var measured = 0
        for name in data.splits[train].columnNames where data.hasColumn(name) && !data.hasRole(name) {
            if data.input.bookkeeping.contains(name) { continue }
            let parts = data.splits.map { $0.table[name].flatMap(Moments.init) }
            guard !parts.contains(where: { $0 == nil }) else { continue }
            measured += 1
            let all = parts.dropFirst().reduce(parts[0]!) { $0.merged(with: $1!) }
            if let scaling = Self.scaling(all: all, train: parts[train]!) {
                found.append(ScaledColumn(name: name, scaling: scaling, all: all, train: parts[train]!))
            }
        }
        guard measured > 0 else { return .skipped("no numeric column is in all splits") }
        return .measured(
            Measurement(
                verdict: found.isEmpty ? .pass : found.contains { $0.scaling == .standardised } ? .fail : .warn,
                summary: found.isEmpty
                    ? "no column was scaled before splitting"
                    : "\(Wording.count(found.count, "column")) \(found.count == 1 ? "was" : "were") scaled before "
                        + "splitting: " + found.prefix(5).map { "'\($0.name)'" }.joined(separator: ", "),
                advice: "Split first, then fit the scaler on the training rows alone and apply it to the others.",
                values: ["columns": table.values(found), "measured": .integer(measured)],
                figures: found.isEmpty ? [] : [table.figure("Scaled columns", found)]))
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
