/// Finds rows that lie on the line between two of their neighbours, as those that SMOTE makes do (Chawla et al. 2002).
package struct Interpolation: Sendable {
    private static let minColumns = 3
    private static let maxColumns = 32
    private static let minDistinctValues = 50
    private static let neighbours = 12
    /// The highest probability that one pair of neighbours fits within the rounding by chance.
    private static let maxChance = 1e-4

    private let columns: [SampleColumn]
    private let numbers: [[Double]]
    /// How far rounding may have moved the values of each column.
    private let tolerances: [Double]

    /// Fails if too few columns are continuous.
    package init?(_ all: [SampleColumn]) {
        columns = Array(
            all.filter { $0.numbers != nil && $0.counts.count >= Self.minDistinctValues }.prefix(Self.maxColumns))
        guard columns.count >= Self.minColumns else { return nil }
        numbers = columns.map { $0.numbers! }
        tolerances = numbers.map(Self.precision)
    }

    package var space: RowSpace { .table(TablePoints(columns)) }

    /// The queries that lie between two candidates.
    package func rows(among queries: [Int], between candidates: [Int], threads: Int) -> [Int] {
        // Interpolated values are new, so most rows of real data need no search.
        let unusual = queries.filter { row in
            columns.count { $0.codes[row] >= 0 && $0.counts[$0.codes[row]] == 1 } >= Self.minColumns
        }
        let neighbours = space.neighbours(of: unusual, among: candidates, count: Self.neighbours, threads: threads)
        return zip(unusual, neighbours).filter { row, near in
            near.indices.contains { a in near[..<a].contains { isBetween(row, near[a].row, $0.row) } }
        }.map(\.0)
    }

    private func isBetween(_ row: Int, _ a: Int, _ b: Int) -> Bool {
        var (widest, steps) = (0, 0.0)
        for column in numbers.indices {
            let own = abs(numbers[column][b] - numbers[column][a]) / tolerances[column]
            if own > steps { (widest, steps) = (column, own) }
        }
        let position = (numbers[widest][row] - numbers[widest][a]) / (numbers[widest][b] - numbers[widest][a])
        guard position > 0, position < 1 else { return false }
        var (chance, fitting) = (1.0, 1)
        for column in numbers.indices where column != widest {
            let (start, end, value) = (numbers[column][a], numbers[column][b], numbers[column][row])
            guard !(start + end + value).isNaN else { continue }
            let tolerance = 2 * tolerances[column]
            guard abs(start + position * (end - start) - value) <= tolerance else { return false }
            let spread = min(abs(value - start), abs(value - end))
            if spread > tolerance { (chance, fitting) = (chance * tolerance / spread, fitting + 1) }
        }
        return fitting >= Self.minColumns && chance < Self.maxChance
    }

    /// The last decimal place that any value uses, or the precision of a 32-bit float if that is coarser.
    private static func precision(of numbers: [Double]) -> Double {
        let floor = max(1e-300, 1e-7 * numbers.reduce(0) { $1.isNaN ? $0 : max($0, abs($1)) })
        var step = 1.0
        while step > floor, numbers.contains(where: { abs($0 / step - ($0 / step).rounded()) > 1e-3 }) { step /= 10 }
        return max(step, floor)
    }
}
