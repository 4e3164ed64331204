internal import DatasetReader
internal import Glibc
internal import MapReduce
internal import Statistics

/// The values of a column that occur in a split but not in training.
struct UnseenValues: Mergeable {
    private static let maxListed = 10
    /// By chance, a split lacks a value of which it should have this many rows less than once in a hundred times.
    private static let minExpectedRows = 5.0

    private(set) var distinct: Int
    private(set) var rows: Int
    private(set) var top: Smallest<FrequentValue>
    /// The number of values that training has and the split lacks, and the most frequent of them in training.
    private var lackingCount: Int
    private var lacking: Smallest<FrequentValue>
    /// The split's rows for each row of training.
    private let sizeRatio: Double
    /// How many values a random split would leave out of training.
    private var expected: Double

    /// - Parameter values: All values, or those of one bucket.
    init(_ values: ValueCounts, split: Int, train: Int, totals: ValueTotals) {
        let pairs = zip(values.counts[split], values.counts[train])
        let unseen = pairs.map { $1 > 0 ? 0 : $0 }
        distinct = unseen.count { $0 > 0 }
        rows = unseen.reduce(0, +)
        top = values.top(unseen, limit: Self.maxListed)
        let onlyInTraining = pairs.map { $0 > 0 ? 0 : $1 }
        lackingCount = onlyInTraining.count { $0 > 0 }
        lacking = values.top(onlyInTraining, limit: Self.maxListed)
        sizeRatio = Double(totals.rows[split]) / Double(max(1, totals.rows[train]))
        let share = Double(totals.rows[split]) / Double(totals.rows[split] + totals.rows[train])
        expected = pairs.reduce(0) { sum, rows in rows == (0, 0) ? sum : sum + pow(share, Double(rows.0 + rows.1)) }
    }

    mutating func merge(_ other: UnseenValues) {
        distinct += other.distinct
        rows += other.rows
        top.merge(other.top)
        lackingCount += other.lackingCount
        lacking.merge(other.lacking)
        expected += other.expected
    }

    /// The values of training that the split may have renamed, most frequent first.
    ///
    /// If the split lacks more values than it has new ones, this leaves out the rare values that it may lack by chance.
    var possiblyRenamed: [String] {
        lacking.sorted.filter { lackingCount <= distinct || Double($0.rows) * sizeRatio >= Self.minExpectedRows }
            .map(\.value)
    }

    /// Whether the split has as many values as training and none of them, as if a program had recoded the column.
    func replacesAll(of filledRows: Int) -> Bool { distinct > 1 && rows == filledRows && lackingCount == distinct }

    /// The probability of at least this many unseen values in a random split: the upper tail of a Poisson distribution.
    var p: Double { distinct == 0 ? 1 : 1 - ChiSquare.survival(2 * expected, freedom: 2 * distinct) }
}
