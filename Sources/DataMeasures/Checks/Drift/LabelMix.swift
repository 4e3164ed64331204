internal import DatasetReader
internal import MapReduce
internal import Statistics

/// How the shares of the labels differ between the labeled splits.
struct LabelMix: Mergeable {
    /// A label's shares of the labeled rows of training and of another split. Larger changes come first.
    struct Change: Comparable, Codable {
        let label: String
        let split: Int
        let before: Double
        let after: Double

        static func < (a: Change, b: Change) -> Bool {
            (abs(b.after - b.before), a.split, a.label) < (abs(a.after - a.before), b.split, b.label)
        }
    }

    private(set) var pearson: PearsonSum
    private var changes = Smallest<Change>(limit: 1)

    /// - Parameter labels: All labels, or those of one bucket.
    init(_ labels: ValueCounts, splits: [Int], train: Int, totals: ValueTotals) {
        // Sort the labels so that floating-point sums do not depend on row order.
        let codes = labels.codesInByteOrder
        let table = splits.map { split in codes.map { labels.counts[split][Int($0)] } }
        pearson = PearsonSum(table, rowTotals: splits.map { totals.rows[$0] })
        func share(_ code: Int32, in split: Int) -> Double {
            Double(labels.counts[split][Int(code)]) / Double(max(1, totals.rows[split]))
        }
        for split in splits where split != train && totals.rows[split] > 0 {
            for code in codes {
                changes.insert(
                    Change(
                        label: labels.value(code), split: split, before: share(code, in: train),
                        after: share(code, in: split)))
            }
        }
    }

    mutating func merge(_ other: LabelMix) {
        pearson.merge(other.pearson)
        changes.merge(other.changes)
    }

    /// Nil if only training has labels.
    var largestChange: Change? { changes.sorted.first }
}
