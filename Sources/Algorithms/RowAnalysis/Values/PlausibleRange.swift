internal import Foundation
internal import Statistics

/// The numbers that a column can plausibly hold, judging by a sample of it.
package struct PlausibleRange: Codable, Sendable {
    package enum Fault: String, CaseIterable, Codable, Sendable {
        case infinite
        /// A code for "unknown", such as -999.
        case sentinel
        case far
    }

    /// Fewer distinct values do not show how long the tails are.
    private static let minDistinct = 30
    private static let minSentinelRows = 5

    private var low = -Double.greatestFiniteMagnitude
    private var high = Double.greatestFiniteMagnitude
    private var sentinels: [Double] = []
    /// The 5 % and 95 % points of the distinct values, without sentinels.
    package private(set) var usual: ClosedRange<Double>?

    /// Distinct values set the limits, so that many zeros or many sentinels do not move them.
    ///
    /// - Parameter distance: How far beyond the usual range a value must lie, in units of that end's distance from the
    ///   median. It must do so on a logarithmic scale too, which spares heavy tails.
    package init(_ column: SampleColumn, distance: Double) {
        guard let numbers = column.numbers, column.counts.count > 2 else { return }
        var values = [Double](repeating: 0, count: column.counts.count)
        for (code, number) in zip(column.codes, numbers) where code >= 0 { values[code] = number }
        sentinels = [
            Self.sentinel(atStartOf: values, counts: column.counts),
            Self.sentinel(atStartOf: values.reversed(), counts: column.counts.reversed()),
        ].compactMap { $0 }
        values.removeAll(where: sentinels.contains)
        usual = values[values.count / 20]...values[values.count - 1 - values.count / 20]
        guard values.count >= Self.minDistinct else { return }
        narrow(to: values, tail: 0.05, distance: distance)
        // Among a few dozen distinct values, a few wrong ones would pass for the tail. Among the rows they are rare.
        let commonest = column.counts.indices.max { column.counts[$0] < column.counts[$1] }
        let rows = column.sortedNumbers(in: numbers.indices.filter { column.codes[$0] != commonest })
            .filter { !sentinels.contains($0) }
        let bulk = rows[rows.count / 100]...rows[rows.count - 1 - rows.count / 100]
        guard values.count(where: bulk.contains) >= Self.minDistinct else { return }
        narrow(to: rows, tail: 0.01, distance: distance)
        usual = usual?.clamped(to: bulk)
    }

    /// - Parameter tail: The share of the sorted values at each end that is not usual.
    private mutating func narrow(to values: [Double], tail: Double, distance: Double) {
        let bulk = [tail, 0.5, 1 - tail].map { Quantile.of(sorted: values, $0) }
        // The inverse hyperbolic sine is a logarithm that allows for zero and signs. The unit is where it turns linear.
        let sizes = values.filter { $0 != 0 }.map(abs).sorted()
        let unit = bulk[0] < 0 ? Quantile.of(sorted: sizes, 0.5) : Quantile.of(sorted: sizes, 0.05) / 10
        func limits(beyond end: Double) -> [Double] {
            let (scaledEnd, scaledMiddle) = (asinh(end / unit), asinh(bulk[1] / unit))
            return [end + distance * (end - bulk[1]), unit * sinh(scaledEnd + distance * (scaledEnd - scaledMiddle))]
        }
        if bulk[0] < bulk[1] { low = max(low, limits(beyond: bulk[0]).min()!) }
        if bulk[2] > bulk[1] { high = min(high, limits(beyond: bulk[2]).max()!) }
    }

    /// Zero is always plausible, since it so often stands for "none".
    package func fault(of number: Double) -> Fault? {
        if number.isInfinite { return .infinite }
        if sentinels.contains(number) { return .sentinel }
        return (number < low || number > high) && number != 0 ? .far : nil
    }

    /// The faulty rows of a column.
    package func faults(in numbers: [Double]) -> [(row: Int, fault: Fault)] {
        numbers.indices.compactMap { row in fault(of: numbers[row]).map { (row, $0) } }
    }

    /// The first value, if many rows have it and it stands apart: as the only negative one, by a gap as wide as all
    /// other values span, or by a smaller gap if it is all nines.
    private static func sentinel(atStartOf values: [Double], counts: [Int]) -> Double? {
        let (value, next) = (values[0], values[1])
        guard value != 0, counts[0] >= minSentinelRows else { return nil }
        let (gap, span) = (abs(value - next), abs(next - values[values.count - 1]))
        let digits = log10(abs(value) + 1)
        let isNines = digits >= 2 && abs(digits - digits.rounded()) < 1e-12
        let hasManyValues = values.count >= minDistinct
        let isOnlyNegative = value < 0 && next >= 0 && (hasManyValues || gap > 2 * span)
        let isSpike = hasManyValues && counts[0] >= 3 * counts[1] && gap >= span
        return isOnlyNegative || isSpike || isNines && gap >= span / 2 ? value : nil
    }
}
