/// One number for each row of a file, in its order.
struct RowSignal {
    let values: [Double]
    private let mean: Double
    private let deviation: Double
    /// The cumulative sums of the deviations from the mean.
    private let sums: [Double]

    init(_ values: [Double]) {
        self.values = values
        mean = values.reduce(0, +) / Double(values.count)
        var sums = [Double](repeating: 0, count: values.count + 1)
        var squares = 0.0
        for row in values.indices {
            sums[row + 1] = sums[row] + values[row] - mean
            squares += (values[row] - mean) * (values[row] - mean)
        }
        self.sums = sums
        deviation = (squares / Double(values.count)).squareRoot()
    }

    func removing(_ rows: Range<Int>) -> RowSignal {
        RowSignal(Array(values[..<rows.lowerBound] + values[rows.upperBound...]))
    }

    func means(_ rows: Range<Int>) -> (inside: Double, outside: Double) {
        (mean + excess(rows) / Double(rows.count), mean - excess(rows) / Double(values.count - rows.count))
    }

    /// Whether neighbouring rows, or twentieths of the file, are more alike than after shuffling.
    var followsOrder: Bool {
        guard deviation > 1e-9 else { return false }
        let variance = deviation * deviation
        let lagged = zip(values, values.dropFirst()).reduce(0) { $0 + ($1.0 - mean) * ($1.1 - mean) }
        let parts = (0..<20).map { $0 * values.count / 20..<($0 + 1) * values.count / 20 }
        let chiSquare = parts.reduce(0) { $0 + excess($1) * excess($1) / Double($1.count) } / variance
        return lagged / Double(values.count) > 0.2 * variance || chiSquare > 60
    }

    /// The range of 2 to 45 % of the rows whose mean differs most from that of the rest, if it reaches a z-score.
    ///
    /// The edges are searched on a grid first, and then near the best ones.
    func block(minZ: Double) -> (rows: Range<Int>, z: Double)? {
        guard deviation > 1e-9 else { return nil }
        let grid = (0...50).map { $0 * values.count / 50 }
        let coarse = best(starts: grid, ends: grid)
        guard coarse.z >= 0.6 * minZ else { return nil }
        func near(_ edge: Int) -> [Int] { Array(max(0, edge - grid[1])...min(values.count, edge + grid[1])) }
        let fine = best(starts: near(coarse.rows.lowerBound), ends: near(coarse.rows.upperBound))
        return fine.z >= minZ ? fine : nil
    }

    private func excess(_ rows: Range<Int>) -> Double { sums[rows.upperBound] - sums[rows.lowerBound] }

    private func best(starts: [Int], ends: [Int]) -> (rows: Range<Int>, z: Double) {
        let sizes = max(20, values.count / 50)...45 * values.count / 100
        var best = (rows: 0..<0, square: 0.0)
        for start in starts {
            for end in ends where sizes.contains(end - start) {
                let sum = excess(start..<end)
                let square = sum * sum / Double((end - start) * (values.count - end + start))
                if square > best.square { best = (start..<end, square) }
            }
        }
        return (best.rows, (best.square * Double(values.count)).squareRoot() / deviation)
    }
}
