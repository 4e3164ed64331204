internal import DatasetReader
internal import MapReduce
internal import QuorumCore

/// The drop in a column's predictive power from training to another split, measured on samples with the same label
/// distribution.
struct PredictivePowerDrop: Sendable {
    /// With fewer labeled rows, the estimate is too noisy.
    private static let minRows = 500
    /// At least two strata must have this many rows.
    private static let minRowsPerStratum = 30

    let feature: String
    let split: String
    /// The sample size in each of the two splits.
    let rows: Int
    /// The predictive power score in training. `other` is the score in the other split.
    let train: Double
    let other: Double

    /// Compares training with each other split and returns the largest drops first.
    ///
    /// Predictive power depends on the label distribution, so both samples have the same number of rows per stratum.
    ///
    /// - Parameter maxRows: The maximum sample size per split.
    static func all(
        _ ranking: TargetRanking, _ model: any TargetModel, _ data: PartitionedData, maxRows: Int
    ) throws -> [PredictivePowerDrop] {
        let (columns, train) = (ranking.strongColumns, data.trainingSplit)
        guard !columns.isEmpty, data.splits.count > 1 else { return [] }
        let counts = try data.parts.reduce("power_drop.strata") { part in
            part.splits.indices.map { split in
                var counts = [Int](repeating: 0, count: ranking.strataCount)
                for stratum in model.strata(in: part, split: split, ranking) where stratum >= 0 {
                    counts[Int(stratum)] += 1
                }
                return counts
            }
        }.get()
        func powers(in split: Int, _ sizes: [Int], name: String) throws -> [Double?] {
            // A process holds one part, so its strata are worked out once for all populations.
            var cached: [Int32]?
            let strata = sizes.indices.filter { sizes[$0] > 0 }.map { stratum in
                var population = Population.rows(of: split, named: "stratum.\(stratum)") { part in
                    cached = cached ?? model.strata(in: part, split: split, ranking)
                    return cached!.map { $0 == stratum }
                }
                population.limit = sizes[stratum]
                return population
            }
            return try data.sample(name, from: strata, limit: maxRows).result(name) {
                model.powers(of: columns, $0.data, split: split, rows: $0.rows.flatMap { $0 })
            }.get()
        }
        return try data.splits.indices.filter { $0 != train }.mapTogether { other -> [PredictivePowerDrop] in
            guard let sizes = stratumSizes(counts[train], counts[other], maxRows: maxRows) else { return [] }
            let found = try [train, other].mapTogether { try powers(in: $0, sizes, name: "power_drop.\(other).\($0)") }
            return columns.indices.compactMap { index in
                guard let trainPower = found[0][index], let otherPower = found[1][index] else { return nil }
                return PredictivePowerDrop(
                    feature: columns[index], split: data.splits[other].name, rows: sizes.reduce(0, +),
                    train: trainPower, other: otherPower)
            }
        }.flatMap { $0 }.sorted { ($1.difference, $0.feature, $0.split) < ($0.difference, $1.feature, $1.split) }
    }

    /// Returns the sample size for each stratum, at most `maxRows` in total, or `nil` if there are too few rows.
    private static func stratumSizes(_ train: [Int], _ other: [Int], maxRows: Int) -> [Int]? {
        var rows = zip(train, other).map { min($0, $1) }
        let all = rows.reduce(0, +)
        if all > maxRows { rows = rows.map { $0 * maxRows / all } }
        let usableStrata = rows.count { $0 >= minRowsPerStratum }
        return usableStrata > 1 && rows.reduce(0, +) >= minRows ? rows : nil
    }

    var difference: Double { train - other }

    var finding: Finding {
        Finding(
            verdict: .warn, column: feature, splits: [split], kind: "drop", size: .init(difference, unit: "difference"),
            statement: Message("'\(feature)' predicts the label much worse in \(split) than in training"),
            advice: TargetLeakage.remedy,
            statistic: "predictive power \(Wording.decimal(other, 2)), against \(Wording.decimal(train, 2))")
    }

    static var table: FindingTable<Self> {
        [
            .text("feature") { $0.feature },
            .text("split") { $0.split },
            .count("rows") { $0.rows },
            .number("pps") { $0.train },
            .number("pps_there") { $0.other },
            .number("difference") { $0.difference },
        ]
    }
}
