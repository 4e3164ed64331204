internal import Statistics

/// Finds out whether more rows of a split have an unusually close twin in training than training's own rows have.
///
/// A row's *closeness* is the distance to its nearest training row, divided by that to the fifth nearest. It is small
/// for an edited copy, wherever the row lies. Training's own rows, each left out in turn, show how small it gets by
/// chance. One changed cell of a table, such as the name of a source, can move a copy as far as any neighbour, so rows
/// that agree in all other cells are counted too.
package struct CloseCopies: Sendable {
    package struct Twin: Sendable {
        package let row: Int
        package let twin: Int
        package let closeness: Double
        /// One of the nearest rows that differs in at most one column.
        fileprivate var nearlyEqual: Int?
    }

    private static let neighbours = 5
    private static let limits = [0.05, 0.2, 0.4, 0.6, 0.8]

    /// The rows by the criterion for which the evidence is strongest, closest first.
    package let twins: [Twin]
    /// How many of them training's own rate explains.
    package let expected: Double
    /// The signed root of the likelihood-ratio statistic for equal rates.
    package let z: Double

    /// The nearest training row of each query.
    package static func twins(of queries: [Int], in training: [Int], _ space: RowSpace, threads: Int) -> [Twin] {
        zip(queries, space.neighbours(of: queries, among: training, count: neighbours, threads: threads))
            .map { row, near in
                guard near.count == neighbours else { return Twin(row: row, twin: row, closeness: 1) }
                let closeness = (near[0].distance + 0.001) / (near[neighbours - 1].distance + 0.001)
                var twin = Twin(row: row, twin: near[0].row, closeness: Double(closeness))
                if case .table(let points) = space {
                    twin.nearlyEqual = near.first { points.areNearlyEqual(row, $0.row) }?.row
                }
                return twin
            }
    }

    /// - Parameter usual: The twins of training rows.
    package init(_ found: [Twin], usual: [Twin]) {
        func nearlyEqual(_ twins: [Twin]) -> [Twin] {
            twins.compactMap { own in own.nearlyEqual.map { Twin(row: own.row, twin: $0, closeness: own.closeness) } }
        }
        let byCloseness = Self.limits.map { limit in
            (found.filter { $0.closeness <= limit }, usual.count { $0.closeness <= limit })
        }
        let tests = (byCloseness + [(nearlyEqual(found), nearlyEqual(usual).count)]).map { close, usualCount in
            let expected = Double(usualCount * found.count) / Double(usual.count)
            // Rows with the same twin are one piece of evidence.
            let hits = Set(close.map(\.twin)).count
            let table = [[hits, found.count - hits], [usualCount, usual.count - usualCount]]
            let z = Double(hits) > expected ? max(0, ChiSquare.likelihoodRatio(table).statistic).squareRoot() : 0
            return (close: close, expected: expected, z: z)
        }
        let strongest = tests.max { $0.z < $1.z }!
        twins = strongest.close.sorted { ($0.closeness, $0.row) < ($1.closeness, $1.row) }
        (expected, z) = (strongest.expected, strongest.z)
    }
}
