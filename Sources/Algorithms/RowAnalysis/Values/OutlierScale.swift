internal import CoreAlgorithms
internal import Foundation
internal import Statistics

/// The scale on which the numbers of a column are judged as outliers. It is learned from a sample.
///
/// A skewed column is mapped to the logarithm of each value's distance from the dense end, in units of the median
/// distance. Other columns stay as they are.
package struct OutlierScale: Codable, Sendable {
    private struct Logarithm: Codable {
        let end: Double
        let unit: Double
    }

    /// The decile skewness, (P90 + P10 - 2 P50) / (P90 - P10), above which a column is log-transformed. An exponential
    /// distribution has 0.47.
    private static let maxSkewness = 0.3

    private let logarithm: Logarithm?
    private var median = 0.0
    /// The robust standard deviation.
    private var deviation = 0.0

    /// Fails if all numbers are missing.
    package init?(_ numbers: [Double]) {
        let sorted = RadixSort.sorted(numbers.filter { !$0.isNaN })
        guard !sorted.isEmpty else { return nil }
        logarithm = Self.logarithm(sorted)
        // The transformation keeps the order.
        guard let spread = RobustSpread(sorted: scaled(sorted)) else { return nil }
        median = spread.median
        deviation = max(spread.medianDeviation, spread.meanDeviation)
    }

    /// Returns the numbers on this scale, with the median for missing ones.
    package func scaled(_ numbers: [Double]) -> [Double] {
        guard let logarithm else { return numbers.map { $0.isNaN ? median : $0 } }
        return numbers.map { number in
            let distance = (number - logarithm.end) / logarithm.unit
            return number.isNaN ? median : copysign(log1p(abs(distance)), distance)
        }
    }

    /// Returns the robust standard deviations between a scaled number and the median.
    package func deviations(of scaled: Double) -> Double { deviation > 0 ? abs(scaled - median) / deviation : 0 }

    /// Marks the rows whose unscaled number is finite and at least so many deviations from the median.
    package func markRows(of numbers: [Double], beyond deviations: Double, in isFar: inout [Bool]) {
        guard deviation > 0 else { return }
        let (low, high) = (unscaled(median - deviations * deviation), unscaled(median + deviations * deviation))
        for (row, number) in numbers.enumerated() where (number <= low || number >= high) && number.isFinite {
            isFar[row] = true
        }
    }

    private func unscaled(_ value: Double) -> Double {
        logarithm.map { $0.end + $0.unit * copysign(expm1(abs(value)), value) } ?? value
    }

    private static func logarithm(_ sorted: [Double]) -> Logarithm? {
        let last = sorted.count - 1
        let low = sorted[last / 10]
        let middle = sorted[sorted.count / 2]
        let high = sorted[last - last / 10]
        guard high > low else { return nil }
        let skew = (high + low - 2 * middle) / (high - low)
        guard abs(skew) > maxSkewness else { return nil }
        let end = skew > 0 ? sorted[0] : sorted[last]
        // If the median distance is zero, as in mostly zero counts, use the interdecile range instead.
        return Logarithm(end: end, unit: middle != end ? abs(middle - end) : high - low)
    }
}
