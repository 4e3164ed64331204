/// Finds rows that lie on the line between two of their neighbours, as those that SMOTE makes do (Chawla et al. 2002).
///
/// The scale and the precision of each column are learned from a sample.
package struct Interpolation: Codable, Sendable {
    private static let minColumns = 3
    private static let maxColumns = 32
    private static let minDistinctValues = 50
    /// The highest probability that one pair of neighbours fits within the rounding by chance.
    private static let maxChance = 1e-4

    /// The names of the continuous columns. A point has a number for each.
    package let columns: [String]
    /// The 255 ascending numbers that divide each column into ranks.
    let edges: [[Double]]
    /// How far rounding may have moved the values of each column.
    private let tolerances: [Double]

    /// Fails if too few columns are continuous.
    package init?(_ all: [SampleColumn]) {
        let continuous = all.filter { $0.numbers != nil && $0.counts.count >= Self.minDistinctValues }
            .prefix(Self.maxColumns)
        guard continuous.count >= Self.minColumns else { return nil }
        columns = continuous.map(\.name)
        tolerances = continuous.map { Self.precision(of: $0.numbers!) }
        edges = continuous.map { column in
            let sorted = column.sortedNumbers(in: column.codes.indices)
            return (0..<255).map { sorted[$0 * sorted.count / 255] }
        }
    }

    /// Returns the numbers of a sampled row, or nil if most recur in the sample. Interpolated values are new, so most
    /// rows of real data need no search.
    package static func point(ofRow row: Int, in columns: [SampleColumn]) -> [Double]? {
        columns.count { $0.codes[row] >= 0 && $0.counts[$0.codes[row]] == 1 } >= minColumns
            ? columns.map { $0.numbers![row] } : nil
    }

    /// Returns whether a point lies on the line between two of its neighbours.
    package func lies(_ point: [Double], between neighbours: Neighbours) -> Bool {
        let near = neighbours.points
        return near.indices.contains { a in near[..<a].contains { isBetween(point, near[a], $0) } }
    }

    private func isBetween(_ point: [Double], _ a: [Double], _ b: [Double]) -> Bool {
        var (widest, steps) = (0, 0.0)
        for column in point.indices {
            let own = abs(b[column] - a[column]) / tolerances[column]
            if own > steps { (widest, steps) = (column, own) }
        }
        let position = (point[widest] - a[widest]) / (b[widest] - a[widest])
        guard position > 0, position < 1 else { return false }
        var (chance, fitting) = (1.0, 1)
        for column in point.indices where column != widest {
            let (start, end, value) = (a[column], b[column], point[column])
            guard (start + end + value).isFinite else { continue }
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
