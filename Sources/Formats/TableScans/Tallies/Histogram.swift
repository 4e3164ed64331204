internal import CoreAlgorithms
internal import MapReduce

/// Counts finite numbers exactly while few of them are distinct, and otherwise by their leading bits.
///
/// The result is the same for any order of the numbers and any division into parts.
package struct Histogram: Mergeable, Equatable, Sendable {
    static let empty = Histogram(weighted: [])

    /// The number of trailing bits that the keys have lost.
    private var shift: UInt64 = 0
    private var counts: [UInt64: Int]

    /// - Parameter number: Returns NaN for a row to leave out.
    @inline(__always)
    init(rows: Int, _ number: (Int) -> Double) {
        var table = CountTable()
        var remaining = 0..<rows
        while !remaining.isEmpty {
            remaining = table.add(remaining) { [shift] row in
                let value = number(row)
                return value.isFinite ? SortKey.of(value) &>> shift : nil
            }
            while table.isOverfull {
                table.coarsen()
                shift += 1
            }
        }
        counts = table.entries
    }

    /// Takes a number of steps that hardly depends on the count.
    ///
    /// - Parameter number: Returns the number with a rank.
    package init(sortedCount count: Int, _ number: (Int) -> Double) {
        var table = CountTable()
        var shift: UInt64 = 0
        func key(_ rank: Int) -> UInt64? { number(rank).isFinite ? SortKey.of(number(rank)) &>> shift : nil }
        var start = 0
        var step = 1
        while start < count {
            // The steps grow within a bin, and shrink towards its end.
            while step > 1, start + step > count || key(start) == nil || key(start + step - 1) != key(start) {
                step /= 2
            }
            table.add(start..<start + 1, times: step, key: key)
            while table.isOverfull {
                table.coarsen()
                shift += 1
            }
            start += step
            step *= 2
        }
        self.shift = shift
        counts = table.entries
    }

    /// - Parameter entry: Returns one of `distinctCount` numbers, with the number of rows that have it.
    package init(distinctCount: Int, _ entry: (Int) -> (number: Double, rows: Int)) {
        var table = CountTable()
        var shift: UInt64 = 0
        for index in 0..<distinctCount {
            let (number, rows) = entry(index)
            table.add(0..<1, times: rows) { _ in number.isFinite ? SortKey.of(number) &>> shift : nil }
            while table.isOverfull {
                table.coarsen()
                shift += 1
            }
        }
        self.shift = shift
        counts = table.entries
    }

    /// - Parameter numbers: Each with the number of rows that have it. NaN is left out.
    init(weighted numbers: some Sequence<(Double, Int)>) {
        counts = Dictionary(numbers.filter(\.0.isFinite).map { (SortKey.of($0), $1) }, uniquingKeysWith: +)
        while counts.count > CountTable.maxCount { coarsen(to: shift + 1) }
    }

    package mutating func merge(_ other: Histogram) {
        coarsen(to: max(shift, other.shift))
        for (key, count) in other.counts { counts[key >> (shift - other.shift), default: 0] += count }
        while counts.count > CountTable.maxCount { coarsen(to: shift + 1) }
    }

    package var total: Int { counts.values.reduce(0, +) }

    /// The bins that have numbers, in ascending order.
    package var bins: [(range: ClosedRange<Double>, count: Int)] {
        let finite = SortKey.of(-Double.greatestFiniteMagnitude)...SortKey.of(Double.greatestFiniteMagnitude)
        return counts.sorted { $0.key < $1.key }.map { key, count in
            let keys = (key << shift...key << shift | (1 << shift - 1)).clamped(to: finite)
            return (SortKey.real(keys.lowerBound)...SortKey.real(keys.upperBound), count)
        }
    }

    private mutating func coarsen(to target: UInt64) {
        counts = Dictionary(counts.map { ($0 >> (target - shift), $1) }, uniquingKeysWith: +)
        shift = target
    }
}
