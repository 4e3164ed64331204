internal import DatasetReader
internal import TableIO

/// `leakage.order`: tests whether row order predicts the label, as in data that was sorted or collected by class.
///
/// A Kruskal–Wallis test compares row numbers by label, with continuous labels binned into deciles. `effect` is epsilon
/// squared: the fraction of the rank variance that the labels explain. A join count test (Moran 1948) finds labels that
/// come in blocks: it counts adjacent rows with equal labels and reports a z-score against random orders.
struct OrderLeakage: InMemoryCheck {
    let id = "leakage.order"
    let title = "Row order leakage"

    /// A trend must be both significant and large, because with many rows even a tiny trend is significant.
    private static let significance = 0.001
    private static let minEffect = 0.05
    private static let minZ = 6.0

    private struct Trend {
        let split: String
        let rows: Int
        let test: (statistic: Double, p: Double, effect: Double)?
        let neighbours: (equal: Int, expected: Double, z: Double)?

        var isSorted: Bool {
            guard let test else { return false }
            return test.p < significance && test.effect >= minEffect
        }
        var isInBlocks: Bool {
            guard let neighbours else { return false }
            return neighbours.z >= minZ && Double(neighbours.equal) >= 1.2 * neighbours.expected
        }
    }

    func measure(_ data: MeasuredData) -> Finding {
        guard let labels = data.labelBins else { return .missingInput(.label) }
        if let reason = data.reasonRowsAreVotes { return .skipped(reason) }
        let trends = data.splits.indices.filter(data.hasLabels).map { split in
            Self.trend(data.splits[split].name, labels.codes[split].filter { $0 >= 0 }, labels.count)
        }
        let found = trends.filter { $0.isSorted || $0.isInBlocks }
        let worst = found.max { ($0.test?.effect ?? 0) < ($1.test?.effect ?? 0) }
        return .measured(
            Measurement(
                verdict: found.isEmpty ? .pass : .warn,
                summary: worst.map(summary) ?? "row order does not predict the label",
                advice: "Shuffle the rows before splitting and training; do not let a model see row numbers.",
                values: ["splits": table.values(trends)], figures: [table.figure("Labels by row order", trends)]))
    }

    private static func trend(_ split: String, _ labels: [Int32], _ labelCount: Int) -> Trend {
        let test = KruskalWallis.test(
            ranks: labels.indices.map { Double($0 + 1) }, groups: labels, groupCount: labelCount)
        return Trend(split: split, rows: labels.count, test: test, neighbours: neighbours(labels, labelCount))
    }

    /// Counts adjacent rows with equal labels and compares the count with its distribution over all permutations.
    private static func neighbours(_ labels: [Int32], _ labelCount: Int) -> (equal: Int, expected: Double, z: Double)? {
        guard labels.count > 3 else { return nil }
        var counts = [Double](repeating: 0, count: labelCount)
        for label in labels { counts[Int(label)] += 1 }
        let n = Double(labels.count)
        let pairs = counts.reduce(0) { $0 + $1 * ($1 - 1) }
        let triples = counts.reduce(0) { $0 + $1 * ($1 - 1) * ($1 - 2) }
        let matchProbability = pairs / (n * (n - 1))
        let expected = (n - 1) * matchProbability
        // The second moment has terms for two adjacent pairs that share a row, and for two that do not.
        let overlapping = 2 * (n - 2) * triples / (n * (n - 1) * (n - 2))
        let disjoint =
            (n - 2) * (n - 3)
            * counts.reduce(0) { sum, count in
                let classPairs = count * (count - 1)
                return sum + classPairs * ((count - 2) * (count - 3) + pairs - classPairs)
            } / (n * (n - 1) * (n - 2) * (n - 3))
        let variance = expected + overlapping + disjoint - expected * expected
        guard variance > 1e-9 else { return nil }
        let equal = zip(labels, labels.dropFirst()).count { $0 == $1 }
        return (equal, expected, (Double(equal) - expected) / variance.squareRoot())
    }

    private func summary(_ worst: Trend) -> String {
        if worst.isSorted, let test = worst.test {
            return "in \(worst.split), row order predicts the label (effect size \(Wording.percent(test.effect)))"
        }
        return "in \(worst.split), labels come in blocks: \(Wording.count(worst.neighbours!.equal)) adjacent pairs "
            + "have the same label, against \(Wording.decimal(worst.neighbours!.expected, 1)) expected by chance"
    }

    private var table: FindingTable<Trend> {
        [
            .text("split", heading: "Split") { $0.split },
            .count("rows", heading: "Rows") { $0.rows },
            .number("statistic", heading: "Kruskal-Wallis H", decimals: 1) { $0.test?.statistic },
            .pValue("p", heading: "p") { $0.test?.p },
            .number("effect", heading: "Effect size") { $0.test?.effect },
            .count("equal_neighbours", heading: "Equal adjacent labels") { $0.neighbours?.equal },
            .number("expected_neighbours", heading: "Expected", decimals: 1) { $0.neighbours?.expected },
            .number("z", heading: "z", decimals: 1) { $0.neighbours?.z },
        ]
    }
}
