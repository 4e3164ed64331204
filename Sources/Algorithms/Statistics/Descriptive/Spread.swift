/// The deviations and histogram of a sample, given the mean and range from a first pass.
@usableFromInline
package struct Spread: Codable, Sendable {
    private static let bins = 24

    @usableFromInline let mean: Double
    @usableFromInline let min: Double
    @usableFromInline let max: Double
    @usableFromInline var sumOfSquares = 0.0
    /// The sum of the deviations, which would be zero in exact arithmetic.
    @usableFromInline var roundingError = 0.0
    /// The counts in equal-width bins from `min` to `max`. Empty if that range is zero or infinite.
    @usableFromInline var histogram: [Int]

    @usableFromInline
    package init(mean: Double, min: Double, max: Double) {
        self.mean = mean
        self.min = min
        self.max = max
        histogram = max > min && (max - min).isFinite ? [Int](repeating: 0, count: Self.bins) : []
    }

    /// Adds values in ascending order, each with its count. The edges of the bins are found by bisection.
    @inlinable @inline(__always)
    package mutating func add(sorted indices: Range<Int>, _ entry: (Int) -> (value: Double, count: Int)) {
        var start = indices.lowerBound
        while start < indices.upperBound {
            let current = bin(of: entry(start).value)
            var end = start + 1
            var limit = indices.upperBound
            while end < limit {
                let middle = (end + limit) / 2
                if bin(of: entry(middle).value) == current { end = middle + 1 } else { limit = middle }
            }
            var squares = sumOfSquares
            var error = roundingError
            var total = 0
            for index in start..<end {
                let (value, count) = entry(index)
                squares += (value - mean) * (value - mean) * Double(count)
                error += (value - mean) * Double(count)
                total &+= count
            }
            sumOfSquares = squares
            roundingError = error
            if let current { histogram[current] += total }
            start = end
        }
    }

    @inlinable
    func bin(of value: Double) -> Int? {
        histogram.isEmpty
            ? nil : Swift.min(histogram.count - 1, Int((value - min) / (max - min) * Double(histogram.count)))
    }

    /// Adds other values of the same sample.
    package mutating func merge(_ other: Spread) {
        sumOfSquares += other.sumOfSquares
        roundingError += other.roundingError
        for bin in histogram.indices { histogram[bin] += other.histogram[bin] }
    }

    /// The sample standard deviation by the corrected two-pass algorithm, or nil for a single value.
    func standardDeviation(count: Int) -> Double? {
        guard count > 1 else { return nil }
        return ((sumOfSquares - roundingError * roundingError / Double(count)) / Double(count - 1)).squareRoot()
    }
}
