internal import CoreAlgorithms

/// Summary statistics and a histogram of a sample. The initialisers fail if the sample is empty.
@usableFromInline
package struct Distribution: Codable, Sendable {
    @usableFromInline package static let levels = [0.05, 0.25, 0.5, 0.75, 0.95]

    @usableFromInline package let count: Int
    @usableFromInline package let min: Double
    @usableFromInline package let max: Double
    @usableFromInline package let mean: Double
    /// The sample standard deviation, or nil for a single value.
    @usableFromInline package let std: Double?
    /// The quantiles at `levels`.
    @usableFromInline package let quantiles: [Double]
    /// The counts in equal-width bins from `min` to `max`. Empty if that range is zero or infinite.
    @usableFromInline package let histogram: [Int]

    /// - Parameter value: Returns the `i`-th smallest value. Summing in sorted order makes the result independent of
    ///   row order.
    @inlinable
    package init?(count: Int, _ value: (Int) -> Double) {
        guard count > 0 else { return nil }
        var sum = 0.0
        for index in 0..<count { sum += value(index) }
        var spread = Spread(mean: sum / Double(count), min: value(0), max: value(count - 1))
        spread.add(sorted: 0..<count) { (value($0), 1) }
        self.init(count: count, spread, quantiles: Self.levels.map { Quantile.of(count: count, $0, value) })
    }

    /// - Parameter spread: Has seen all `count` values.
    @usableFromInline
    package init(count: Int, _ spread: Spread, quantiles: [Double]) {
        self.count = count
        min = spread.min
        max = spread.max
        mean = spread.mean
        histogram = spread.histogram
        std = spread.standardDeviation(count: count)
        self.quantiles = quantiles
    }

    package init?(of lengths: [Int]) {
        var keys = lengths.map { UInt64($0) }
        RadixSort.sort(&keys)
        self.init(count: keys.count) { Double(keys[$0]) }
    }

    package init?(of table: FrequencyTable) {
        guard let first = table.entries.first, let last = table.entries.last else { return nil }
        var spread = Spread(mean: table.sum { $0 } / Double(table.count), min: first.value, max: last.value)
        let entries = table.entries
        spread.add(sorted: entries.indices) { (entries[$0].value, entries[$0].count) }
        let quantiles = Self.levels.map { Quantile.of(count: table.count, $0, table.value(atRank:)) }
        self.init(count: table.count, spread, quantiles: quantiles)
    }

    package init?(of numbers: [Double]) {
        let sorted = RadixSort.sorted(numbers)
        self.init(count: sorted.count) { sorted[$0] }
    }
}
