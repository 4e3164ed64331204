internal import CoreAlgorithms
internal import DatasetReader
internal import Glibc

/// Estimates how many pairs of rows are equal by chance.
///
/// Coincidental duplicates come with many near misses, which are pairs that differ in only one column. Real copies do
/// not. Take two columns. Among the pairs that agree everywhere else, let *a* differ only in the first, *b* only in the
/// second, and *d* in both. If the two columns are conditionally independent, *ab* / *d* pairs agree in both by chance.
/// This allows any dependence between the other columns and is not inflated by real copies.
///
/// The result pools all column pairs, as Mantel and Haenszel do, unless one pair gives a significantly higher estimate.
/// Columns that always change together, such as town and postcode, hide each other's near misses, so the two most
/// dependent columns are repeatedly merged into one.
///
/// Two columns that exclude each other, such as debit and credit, have many near misses, but never in the same rows. So
/// each estimate is limited by the same formula applied to one value at a time.
struct ChancePairs: Sendable {
    /// Two indices into `columns`.
    private struct ColumnPair: Hashable {
        let a: Int
        let b: Int
    }

    /// The near misses in one column, among `pairs.comparedRows`.
    private struct NearMisses {
        /// For each row, the number of rows that differ from it only in this column.
        let counts: [Int32]
        /// The rows that have each of the column's values.
        let rowsByValue: [ArraySlice<Int32>]
    }

    private var pairs: AgreeingPairs
    private let threads: Int
    /// The cell hashes of the original columns, followed by those of merged columns.
    private var columns: [[UInt64]]
    /// For each column, the number of row pairs that differ only in it.
    private var differingInOne: [Double]
    /// For each column pair, the number of row pairs that differ in exactly those two.
    private var differingInTwo: [ColumnPair: Double] = [:]
    /// For each column pair with near misses in both columns, the `limit(of:)` its estimate.
    private var limits: [ColumnPair: Double] = [:]
    /// For each column with near misses, the rows that have them.
    private var nearMisses: [NearMisses?] = []
    /// The number of row pairs that are equal in every column.
    private let equal: Double
    /// The number of rows that equal each of `pairs.comparedRows`.
    private let twins: [Int32]

    /// The number of standard deviations by which a single estimate must exceed the pooled one.
    private static let deviations = 2.0
    /// The factor by which an estimate may exceed the one by value, which is low if values are rare.
    private static let limitFactor = 1.5

    /// The expected number of coincidentally equal pairs.
    ///
    /// - Parameter columns: The cell hashes of at least two columns.
    /// - Complexity: O(*n* *k*²) for *n* rows and *k* columns.
    static func expected(_ columns: [[UInt64]], threads: Int) -> Double {
        var chance = ChancePairs(columns, threads: threads)
        return chance.expected()
    }

    private init(_ columns: [[UInt64]], threads: Int) {
        var pruned = AgreeingPairs(columns)
        pruned.prune(by: columns)
        let pairs = pruned
        let equal = pairs.count()
        differingInOne = parallelMap(columns.count, threads: threads) {
            Self.excess(pairs.count(without: columns[$0]), over: equal, pairs.weight)
        }
        self.pairs = pairs
        self.equal = equal
        self.columns = columns
        self.threads = threads
        twins = pairs.matches()
        nearMisses = parallelMap(columns.count, threads: threads) { [self] in findNearMisses(in: $0) }
    }

    private func findNearMisses(in column: Int) -> NearMisses? {
        guard differingInOne[column] > 0 else { return nil }
        let cells = columns[column]
        return NearMisses(
            counts: zip(pairs.matches(without: cells), twins).map { $0 - $1 },
            rowsByValue: HashGroups.sorted(pairs.comparedRows.map { cells[Int($0)] }))
    }

    /// The difference between two counts, or 0 if it is within the sampling error.
    private static func excess(_ count: Double, over known: Double, _ weight: Double) -> Double {
        let noise = weight > 1 ? 3 * (weight * (count + known)).squareRoot() : 0
        return count - known > noise ? count - known : 0
    }

    /// Appends the combination of two columns and frees their hashes.
    private mutating func merge(_ closest: ColumnPair) {
        let column = AgreeingPairs.sum(columns[closest.a], columns[closest.b])
        columns[closest.a] = []
        columns[closest.b] = []
        nearMisses[closest.a] = nil
        nearMisses[closest.b] = nil
        columns.append(column)
        pairs.prune(by: columns.filter { !$0.isEmpty })
        differingInOne.append(Self.excess(pairs.count(without: column), over: equal, pairs.weight))
        nearMisses.append(findNearMisses(in: columns.count - 1))
    }

    /// Fills in `differingInTwo` and `limits` for the column pairs.
    private mutating func measure(_ columnPairs: [ColumnPair]) {
        let pairs = pairs
        let columns = columns
        let differingInOne = differingInOne
        let equal = equal
        let counts = parallelMap(columnPairs.count, threads: threads) { index in
            let a = columnPairs[index].a
            let b = columnPairs[index].b
            return max(0, pairs.count(without: columns[a], columns[b]) - differingInOne[a] - differingInOne[b] - equal)
        }
        for (columnPair, count) in zip(columnPairs, counts) { differingInTwo[columnPair] = count }
        let found = parallelMap(columnPairs.count, threads: threads) { [self] in limit(of: columnPairs[$0]) }
        for (columnPair, limit) in zip(columnPairs, found) { limits[columnPair] = limit }
    }

    /// An upper limit on the estimate, from the sum of *ab* / *d* over the values of either column.
    private func limit(of columnPair: ColumnPair) -> Double? {
        guard let first = nearMisses[columnPair.a], let second = nearMisses[columnPair.b] else { return nil }
        let matches = pairs.matches(without: columns[columnPair.a], columns[columnPair.b])
        func estimate(by rowsByValue: [ArraySlice<Int32>]) -> Double {
            rowsByValue.reduce(0) { sum, rows in
                var a = 0
                var b = 0
                var others = 0
                for row in rows {
                    a += Int(first.counts[Int(row)])
                    b += Int(second.counts[Int(row)])
                    others += Int(matches[Int(row)] - twins[Int(row)])
                }
                // Each pair was counted from both of its rows.
                return sum + Double(a) * Double(b) / Double(others - a - b + 1) / 2
            }
        }
        let byValue = min(estimate(by: first.rowsByValue), estimate(by: second.rowsByValue))
        return (Self.limitFactor * byValue + 1) * pairs.weight * pairs.weight
    }

    private mutating func expected() -> Double {
        var remaining = Array(columns.indices)
        var columnPairs = remaining.flatMap { b in (0..<b).map { ColumnPair(a: $0, b: b) } }
        measure(columnPairs)
        let informative = columnPairs.filter { limits[$0] != nil }
        let products = informative.reduce(0) {
            $0 + min(estimate($1), limits[$1]!) * (differingInTwo[$1]! + pairs.weight)
        }
        var highest =
            informative.isEmpty ? 0 : products / informative.reduce(0) { $0 + differingInTwo[$1]! + pairs.weight }
        highest = columnPairs.reduce(highest) { max($0, lowerBound($1)) }
        while remaining.count > 2 {
            let closest = columnPairs.min {
                (estimate($0), -differingInTwo[$0]!) < (estimate($1), -differingInTwo[$1]!)
            }!
            merge(closest)
            remaining.removeAll { $0 == closest.a || $0 == closest.b }
            let new = remaining.map { ColumnPair(a: $0, b: columns.count - 1) }
            measure(new)
            highest = new.reduce(highest) { max($0, lowerBound($1)) }
            remaining.append(columns.count - 1)
            columnPairs =
                columnPairs.filter { ![$0.a, $0.b].contains(closest.a) && ![$0.a, $0.b].contains(closest.b) } + new
        }
        return highest
    }

    /// The estimate *ab* / *d*. The weight of one sampled pair is added to *d*, which may be zero.
    private func estimate(_ columnPair: ColumnPair) -> Double {
        differingInOne[columnPair.a] * differingInOne[columnPair.b] / (differingInTwo[columnPair]! + pairs.weight)
    }

    /// The lower confidence bound of an estimate, using the log-scale variance of a product of counts.
    private func lowerBound(_ columnPair: ColumnPair) -> Double {
        let a = differingInOne[columnPair.a]
        let b = differingInOne[columnPair.b]
        let d = differingInTwo[columnPair]! + pairs.weight
        guard let limit = limits[columnPair] else { return 0 }
        let margin = Self.deviations * (pairs.weight * (1 / a + 1 / b + 1 / d)).squareRoot()
        return min(estimate(columnPair) * exp(-margin), limit)
    }
}
