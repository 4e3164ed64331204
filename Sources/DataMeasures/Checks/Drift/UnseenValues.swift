internal import DatasetReader
internal import Glibc
internal import MapReduce
internal import Statistics

/// The values of a column that occur in a split but not in training.
struct UnseenValues: Mergeable {
    private static let maxListed = 10

    private(set) var distinct: Int
    private(set) var rows: Int
    private(set) var top: Smallest<FrequentValue>
    /// How many values a random split would leave out of training.
    private var expected: Double

    /// - Parameter values: All values, or those of one bucket.
    init(_ values: ValueCounts, split: Int, train: Int, totals: ValueTotals) {
        let pairs = zip(values.counts[split], values.counts[train])
        let unseen = pairs.map { $1 > 0 ? 0 : $0 }
        distinct = unseen.count { $0 > 0 }
        rows = unseen.reduce(0, +)
        top = values.top(unseen, limit: Self.maxListed)
        let share = Double(totals.rows[split]) / Double(totals.rows[split] + totals.rows[train])
        expected = pairs.reduce(0) { sum, rows in rows == (0, 0) ? sum : sum + pow(share, Double(rows.0 + rows.1)) }
    }

    mutating func merge(_ other: UnseenValues) {
        distinct += other.distinct
        rows += other.rows
        top.merge(other.top)
        expected += other.expected
    }

    /// The probability of at least this many unseen values in a random split: the upper tail of a Poisson distribution.
    var p: Double { distinct == 0 ? 1 : 1 - ChiSquare.survival(2 * expected, freedom: 2 * distinct) }
}
