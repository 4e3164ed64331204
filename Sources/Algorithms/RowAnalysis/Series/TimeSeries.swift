internal import CoreAlgorithms
internal import Foundation

/// The rows of a table in the order of their times.
package struct TimeSeries: Sendable {
    private static let minSteps = 10
    /// A value with this many stretches is a rest, such as a set point.
    private static let minRests = 3
    /// The probability of any stuck stretch by chance must be below this.
    private static let maxChance = 1e-6

    /// The rows that have a time. Those with equal times keep their order.
    package let rows: [Int32]
    /// Nil unless the times are evenly spaced apart from some faults.
    package let irregularTimes: IrregularTimes?

    /// Fails unless the times are nearly all distinct.
    ///
    /// - Parameter times: NaN for the rows without a time.
    package init?(times: [Double]) {
        var rows = (0..<Int32(times.count)).filter { !times[Int($0)].isNaN }
        var sorted = rows.map { times[Int($0)] }
        if zip(sorted, sorted.dropFirst()).contains(where: >) {
            rows = RadixSort.sortedIndices(sorted.map { SortKey.of($0) }).map { rows[Int($0)] }
            sorted = rows.map { times[Int($0)] }
        }
        let repeats = zip(sorted, sorted.dropFirst()).count { $0 == $1 }
        guard repeats * 10 < rows.count else { return nil }
        self.rows = rows
        irregularTimes = IrregularTimes(sorted)
    }

    /// Returns the ranges of `rows` in which a column keeps one value for longer than chance explains.
    package func stuckRanges(of values: [Double]) -> [Range<Int>] {
        var long: [Range<Int>] = []
        var (shortRuns, shortSteps, start) = (0, 0, 0)
        while start < rows.count {
            let value = values[Int(rows[start])]
            var end = start + 1
            while end < rows.count, values[Int(rows[end])] == value { end += 1 }
            if end - start >= Self.minSteps {
                long.append(start..<end)
            } else if !value.isNaN {
                shortRuns += 1
                shortSteps += end - start
            }
            start = end
        }
        // The chance of repeating a value, estimated from the short runs.
        let stay = Double(shortSteps - shortRuns + 1) / Double(shortSteps + 2)
        guard stay < 0.5, shortRuns > long.count else { return [] }
        func value(_ run: Range<Int>) -> Double { values[Int(rows[run.lowerBound])] }
        let rests = Dictionary(long.map { (value($0), 1) }, uniquingKeysWith: +)
        return long.filter { run in
            value(run) != 0 && rests[value(run)]! < Self.minRests
                && Double(shortRuns + long.count) * pow(stay, Double(run.count - 1)) < Self.maxChance
        }
    }
}
