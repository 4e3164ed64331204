internal import CoreAlgorithms
internal import Glibc
internal import QuorumCore

/// A discrete power-law fit, p(x) = x^-alpha / zeta(alpha, xmin) for x ≥ xmin (Clauset, Shalizi and Newman 2009).
package struct PowerLaw: Codable, Sendable {
    package let alpha: Double
    package let xmin: Int
    /// The Kolmogorov–Smirnov distance between the tail of the data and the fit.
    package let distance: Double
    /// The number of observations at or above `xmin`.
    package let tail: Int

    package static let maxXminCandidates = 100
    private static let minTailSize = 50

    /// Fits by choosing the `xmin` that minimises `distance`, among the 100 lowest values that leave a tail of at least
    /// 50 observations.
    ///
    /// - Parameter histogram: The distinct values in ascending order, with their frequencies.
    /// - Complexity: O(candidates · distinct values).
    package init?(_ histogram: [(value: Int, count: Int)]) {
        var best: PowerLaw?
        var remaining = histogram.reduce(0) { $0 + $1.count }
        let logs = histogram.map { Double($0.count) * log(Double($0.value)) }
        for (position, entry) in histogram.prefix(Self.maxXminCandidates).enumerated() {
            if remaining < Self.minTailSize { break }
            let tail = histogram[position...]
            let sumOfLogs = logs[position...].reduce(0, +)
            let alpha = Self.maximumLikelihoodAlpha(meanLog: sumOfLogs / Double(remaining), xmin: Double(entry.value))
            let limit = best?.distance ?? .infinity
            if let distance = Self.distance(tail, total: remaining, alpha: alpha, below: limit) {
                best = PowerLaw(alpha: alpha, xmin: entry.value, distance: distance, tail: remaining)
            }
            remaining -= entry.count
        }
        guard let best else { return nil }
        self = best
    }

    private init(alpha: Double, xmin: Int, distance: Double, tail: Int) {
        self.alpha = alpha
        self.xmin = xmin
        self.distance = distance
        self.tail = tail
    }

    /// Finds the alpha at which the derivative of -ln zeta(alpha, xmin) equals the mean logarithm, by Newton's method.
    private static func maximumLikelihoodAlpha(meanLog: Double, xmin: Double) -> Double {
        let step = 1e-5
        var low = 1.0001
        var high = 12.0
        // The continuous approximation is close already.
        var alpha = min(high, max(low, 1 + 1 / (meanLog - log(xmin - 0.5))))
        for _ in 0..<45 {
            let before = log(HurwitzZeta.value(alpha - step, xmin))
            let after = log(HurwitzZeta.value(alpha + step, xmin))
            let excess = (before - after) / (2 * step) - meanLog
            let curvature = (before + after - 2 * log(HurwitzZeta.value(alpha, xmin))) / (step * step)
            if excess > 0 { low = alpha } else { high = alpha }
            let next = alpha + excess / curvature
            let isInside = next >= low && next <= high
            if isInside && abs(next - alpha) < 1e-7 { return next }
            guard low < high else { break }
            alpha = isInside ? next : (low + high) / 2
        }
        return alpha
    }

    /// Computes the Kolmogorov–Smirnov distance, returning nil as soon as it reaches `limit`.
    private static func distance(
        _ tail: ArraySlice<(value: Int, count: Int)>, total: Int, alpha: Double, below limit: Double
    ) -> Double? {
        let normaliser = HurwitzZeta.value(alpha, Double(tail.first!.value))
        var seen = 0
        var largest = 0.0
        for entry in tail {
            // The fitted CDF keeps rising between observed values, so also compare just before each value.
            let before = 1 - HurwitzZeta.value(alpha, Double(entry.value)) / normaliser
            largest = max(largest, abs(Double(seen) / Double(total) - before))
            seen += entry.count
            let after = 1 - HurwitzZeta.value(alpha, Double(entry.value + 1)) / normaliser
            largest = max(largest, abs(Double(seen) / Double(total) - after))
            if largest >= limit { return nil }
        }
        return largest
    }

    /// The goodness-of-fit p-value from a semiparametric bootstrap, which draws the tail from the fit and the rest from
    /// the data.
    ///
    /// - Parameter rounds: The number of synthetic samples. The standard error is at most 0.5 / √`rounds`.
    package func goodnessOfFit(_ histogram: [(value: Int, count: Int)], rounds: Int, threads: Int) -> Double {
        let total = histogram.reduce(0) { $0 + $1.count }
        let body = histogram.filter { $0.value < xmin }
            .flatMap { repeatElement(Int32(clamping: $0.value), count: $0.count) }
        let sampler = Sampler(self)
        let fitsWorse = parallelMap(rounds, threads: threads) { round in
            var generator = SplitMix64(seed: UInt64(round))
            var frequencies: [Int: Int] = [:]
            // Nearly all values are small, and an array counts those faster.
            var small = [Int](repeating: 0, count: 1024)
            for _ in 0..<total {
                let position = generator.unit() * Double(total)
                let value =
                    position < Double(tail)
                    ? sampler.draw(&generator) : Int(body[Int(generator.unit() * Double(body.count))])
                if value < small.count { small[value] += 1 } else { frequencies[value, default: 0] += 1 }
            }
            for (value, count) in small.enumerated() where count > 0 { frequencies[value] = count }
            let sample = frequencies.map { (value: $0.key, count: $0.value) }.sorted { $0.value < $1.value }
            return PowerLaw(sample).map { $0.distance >= distance } ?? true
        }
        return Double(fitsWorse.count { $0 }) / Double(rounds)
    }

    /// Samples the fit by inverting a CDF table, with a continuous approximation beyond the end of the table.
    private struct Sampler: Sendable {
        private static let length = 5000
        private static let shares = 4096

        let law: PowerLaw
        let cumulative: [Double]
        /// For each of some equal shares of the probability, the first index that a draw in it can have.
        private var guide: [Int] = []

        init(_ law: PowerLaw) {
            self.law = law
            let normaliser = HurwitzZeta.value(law.alpha, Double(law.xmin))
            var sum = 0.0
            cumulative = (0..<Self.length).map { offset in
                sum += pow(Double(law.xmin + offset), -law.alpha) / normaliser
                return sum
            }
            var index = 0
            for share in 0...Self.shares {
                while index < Self.length - 1, cumulative[index] <= Double(share) / Double(Self.shares) { index += 1 }
                guide.append(index)
            }
        }

        func draw(_ generator: inout SplitMix64) -> Int {
            let position = generator.unit()
            guard position < cumulative[cumulative.count - 1] else {
                let start = Double(law.xmin + cumulative.count)
                return Int(min(1e15, start * pow(1 - generator.unit(), -1 / (law.alpha - 1))))
            }
            let share = Int(position * Double(Self.shares))
            var low = guide[share]
            var high = guide[share + 1]
            while low < high {
                let middle = (low + high) / 2
                if cumulative[middle] > position { high = middle } else { low = middle + 1 }
            }
            return law.xmin + low
        }
    }
}
