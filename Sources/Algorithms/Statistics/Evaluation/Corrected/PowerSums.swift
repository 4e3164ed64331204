/// The weighted sums of the first three powers of some values in 0...1.
struct PowerSums {
    private(set) var weight = 0.0
    private(set) var sum = 0.0
    private var squares = 0.0
    private var cubes = 0.0

    /// The mean, or the middle of the range if there are no values.
    var mean: Double { weight > 0 ? sum / weight : 0.5 }

    var variance: Double { max(0, squares / weight - mean * mean) }

    var thirdCentralMoment: Double { cubes / weight - 3 * mean * squares / weight + 2 * mean * mean * mean }

    /// The sums of 1 minus each value.
    var mirrored: Self {
        Self(
            weight: weight, sum: weight - sum, squares: weight - 2 * sum + squares,
            cubes: weight - 3 * sum + 3 * squares - cubes)
    }

    mutating func add(_ value: Double, weight: Double = 1) {
        self.weight += weight
        sum += weight * value
        squares += weight * value * value
        cubes += weight * value * value * value
    }

    /// Multiplies the weight of each value.
    func scaled(by factor: Double) -> Self {
        Self(weight: factor * weight, sum: factor * sum, squares: factor * squares, cubes: factor * cubes)
    }
}
