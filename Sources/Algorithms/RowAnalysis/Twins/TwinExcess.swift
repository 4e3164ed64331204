internal import CoreAlgorithms
internal import Statistics

/// Compares how many rows of a split have a twin in training with how many of training's own rows have one.
package struct TwinExcess: Sendable {
    package let levels: [TwinLevel]
    /// The number of rows with a twin at one of the levels.
    package let found: Int
    /// How many of them training's own rate explains.
    package let expected: Double
    /// The signed root of the likelihood-ratio statistic for equal rates, or 0 if the split has the lower rate.
    package let z: Double

    /// - Parameter controls: A random sample of training rows, each searched for among the others.
    package init(of rows: SearchedRows, over controls: SearchedRows, at levels: [TwinLevel]) {
        let twins = rows.twins(at: levels)
        let usual = controls.twins(at: levels).count
        self.levels = levels
        found = twins.count
        expected = Double(usual) * Double(rows.count) / Double(max(1, controls.count))
        // Rows with the same twin are one piece of evidence.
        let hits = KeyNumbers(twins.map(\.twinContent)).count
        let table = [[hits, rows.count - hits], [usual, controls.count - usual]]
        z = Double(hits) > expected ? max(0, ChiSquare.likelihoodRatio(table).statistic).squareRoot() : 0
    }

    package var excess: Double { Double(found) - expected }
}
