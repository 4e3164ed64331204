internal import CoreAlgorithms
internal import Glibc
internal import MapReduce
internal import Statistics

/// Compares the twins of a split's rows with those of *controls*: training rows, each searched for among the others.
///
/// Some rows have more twins by chance, and a split may well have more such rows than training. So a row is compared with
/// the controls whose fifth nearest row is about as far as its own, and with those whose cells are about as rare. A twin
/// is in excess only if neither explains it.
package struct TwinComparison: Sendable {
    private static let strataPerDoubling = 6.0

    private let rows: SearchedRows
    private let controls: SearchedRows
    private let stratifications: [Strata]

    /// - Parameter isStratified: False compares every row with all controls.
    package init(_ rows: SearchedRows, controls: SearchedRows, isStratified: Bool = true) {
        (self.rows, self.controls) = (rows, controls)
        guard isStratified else {
            stratifications = [Strata(rows, controls) { _ in 0 }]
            return
        }
        let byDensity = Strata(rows, controls) { row in
            row.neighbourhood.distance(afterNearest: 4).map { 1 + Int(Self.strataPerDoubling * log2(Double($0 + 1))) }
                ?? 0
        }
        let hasRarities = rows.rows.elements.contains { $0.rarity > 0 }
        stratifications = [byDensity] + (hasRarities ? [Strata(rows, controls, by: \.rarity)] : [])
    }

    package func count(at levels: [TwinLevel]) -> TwinCount {
        count(levels, rows.hasTwin(at: levels), controls.hasTwin(at: levels))
    }

    /// Returns the count at the levels of both.
    package func union(_ first: TwinCount, _ second: TwinCount) -> TwinCount {
        func either(_ a: [Bool], _ b: [Bool]) -> [Bool] { .tabulating(a.count) { a[$0] || b[$0] } }
        return count(
            first.levels + second.levels, either(first.rowHasTwin, second.rowHasTwin),
            either(first.controlHasTwin, second.controlHasTwin))
    }

    /// Returns the signed root of the likelihood-ratio statistic for equal rates, or 0 if there is no excess.
    package func z(of count: TwinCount) -> Double {
        guard count.excess > 0 else { return 0 }
        // Rows with the same twin are one piece of evidence.
        let hits = KeyNumbers(rows.twins(at: count.levels).map(\.twinContent)).count
        guard Double(hits) > count.expected else { return 0 }
        return count.predictions.map { prediction in
            let size = prediction.effectiveControls
            let usual = min(size, Int((Double(size) * prediction.twins / Double(prediction.rows)).rounded()))
            let table = [[hits, prediction.rows - hits], [usual, size - usual]]
            return max(0, ChiSquare.likelihoodRatio(table).statistic).squareRoot()
        }.min()!
    }

    private func count(_ levels: [TwinLevel], _ rowHasTwin: [Bool], _ controlHasTwin: [Bool]) -> TwinCount {
        TwinCount(
            levels: levels, found: rowHasTwin.count { $0 },
            predictions: stratifications.map { $0.prediction(rowHasTwin, controlHasTwin) }, rowHasTwin: rowHasTwin,
            controlHasTwin: controlHasTwin)
    }
}

/// The rows of a split that have a twin in training at one of some levels, and how many the controls predict.
package struct TwinCount: Sendable {
    package let levels: [TwinLevel]
    package let found: Int
    fileprivate let predictions: [Strata.Prediction]
    /// For each row and each control of `SearchedRows.rows`, whether it has such a twin.
    fileprivate let rowHasTwin: [Bool]
    fileprivate let controlHasTwin: [Bool]

    package var expected: Double { predictions.map(\.twins).max()! }
    package var excess: Double { Double(found) - expected }
}
