internal import CoreAlgorithms
internal import Statistics

/// Counts the rows of a split that have a twin in training, and how many of them training's own rate explains.
package struct TwinCount: Sendable {
    package private(set) var levels: [TwinLevel]
    /// For each row and each control that has any neighbour, whether it has a twin at one of the levels.
    private var rowHasTwin: [Bool]
    private var controlHasTwin: [Bool]
    private let rowsPerControl: Double

    /// - Parameter controls: A random sample of training rows, each searched for among the others.
    package init(of rows: SearchedRows, controls: SearchedRows, at levels: [TwinLevel]) {
        self.levels = levels
        (rowHasTwin, controlHasTwin) = (rows.hasTwin(at: levels), controls.hasTwin(at: levels))
        rowsPerControl = Double(rows.count) / Double(max(1, controls.count))
    }

    package var found: Int { rowHasTwin.count { $0 } }
    package var expected: Double { Double(controlsFound) * rowsPerControl }
    package var excess: Double { Double(found) - expected }
    fileprivate var controlsFound: Int { controlHasTwin.count { $0 } }

    /// Returns the count at the levels of both.
    package func union(_ other: TwinCount) -> TwinCount {
        var union = self
        union.levels += other.levels
        union.rowHasTwin = .tabulating(rowHasTwin.count) { rowHasTwin[$0] || other.rowHasTwin[$0] }
        union.controlHasTwin = .tabulating(controlHasTwin.count) { controlHasTwin[$0] || other.controlHasTwin[$0] }
        return union
    }
}

/// Tests whether a split has more twins at one level than training's own rows have.
package struct TwinExcess: Sendable {
    package let count: TwinCount
    /// The signed root of the likelihood-ratio statistic for equal rates, or 0 if the split has the lower rate.
    package let z: Double

    package init(of rows: SearchedRows, over controls: SearchedRows, at level: TwinLevel) {
        count = TwinCount(of: rows, controls: controls, at: [level])
        // Rows with the same twin are one piece of evidence.
        let hits = count.excess > 0 ? KeyNumbers(rows.twins(at: [level]).map(\.twinContent)).count : 0
        let table = [[hits, rows.count - hits], [count.controlsFound, controls.count - count.controlsFound]]
        z = Double(hits) > count.expected ? max(0, ChiSquare.likelihoodRatio(table).statistic).squareRoot() : 0
    }
}
