internal import CoreAlgorithms
internal import DatasetReader
internal import TableIO

/// Estimates coincidental duplicates from pairs of rows that differ by one step in a single numeric column.
///
/// The step is the column's resolution, such as 1 or 0.1. If values repeat by chance, an adjacent value is about as
/// likely as an equal one, so there are twice as many adjacent pairs as equal pairs. This works when `ChancePairs` does
/// not: for a single column, a column that determines all others, or repeated measurements.
struct StepNeighbours {
    /// Each value as a number of steps above the minimum.
    private let steps: [Double]

    /// Fails if there are fewer than two distinct values.
    init?(_ numbers: [Double]) {
        let sorted = RadixSort.sorted(numbers.filter(\.isFinite))
        guard let low = sorted.first, sorted.last! > low else { return nil }
        // Ignore differences caused by floating-point rounding.
        let epsilon = max(abs(low), abs(sorted.last!)) * 1e-12
        let step = zip(sorted, sorted.dropFirst()).reduce(Double.infinity) { step, pair in
            let difference = pair.1 - pair.0
            return difference > epsilon ? min(step, difference) : step
        }
        guard step.isFinite else { return nil }
        steps = numbers.map { (($0 - low) / step).rounded() }
    }

    /// The number of values from the lowest to the highest.
    var span: Double { (steps.lazy.filter(\.isFinite).max() ?? 0) + 1 }

    /// The expected number of coincidentally equal pairs.
    ///
    /// - Parameters:
    ///   - column: The cell hashes of this column.
    ///   - others: The cell hashes of the other columns. Columns that this one determines are ignored.
    func expected(_ column: [UInt64], others: [[UInt64]]) -> Double {
        let equalPairs = Self.pairs(column)
        let independent = others.filter { Self.pairs(AgreeingPairs.sum(column, $0)) < equalPairs }
        let otherHashes = independent.reduce([UInt64](repeating: 0, count: column.count), AgreeingPairs.sum)
        var counts: [UInt64: Int] = [:]
        for row in steps.indices where steps[row].isFinite { counts[key(row, otherHashes, 0), default: 0] += 1 }
        let pairs = steps.indices.reduce(0) { sum, row in
            steps[row].isFinite ? sum + (counts[key(row, otherHashes, 1)] ?? 0) : sum
        }
        // Even continuous data has one adjacent pair: the one that defines the step.
        return Double(max(0, pairs - 1)) / 2
    }

    /// Hashes a row as if its value in this column were `offset` steps higher.
    private func key(_ row: Int, _ otherHashes: [UInt64], _ offset: Double) -> UInt64 {
        ByteHash.hash(word: (steps[row] + offset).bitPattern, seed: otherHashes[row])
    }

    private static func pairs(_ hashes: [UInt64]) -> Double { AgreeingPairs.pairs(hashes) }
}
