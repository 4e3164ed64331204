internal import CoreAlgorithms
internal import Foundation

/// The rows in which each of two cells is written like the other's column, as when a prompt and its reply were swapped.
///
/// Naive Bayes on traits and tokens tells the columns apart. It is learned from a sample. The rows that it places the
/// wrong way round must lie beyond a gap: they are more than those that it cannot place.
package struct SwappedCells {
    private let inputs: TraitColumn
    private let targets: TraitColumn
    /// The median score of the sample's rows.
    private let usual: Double
    /// The swapped cells of the sample.
    package private(set) var sampled: [Int] = []

    /// Fails unless the sample has swapped cells.
    package init?(inputs: TraitColumn, targets: TraitColumn) {
        guard inputs.isText, targets.isText, min(inputs.filledCount, targets.filledCount) >= Minority.minCells else {
            return nil
        }
        (self.inputs, self.targets) = (inputs, targets)
        let evidence = (
            inputs.evidence(for: inputs, against: targets, isSampled: true),
            targets.evidence(for: targets, against: inputs, isSampled: true)
        )
        let rows = Self.filledCells(inputs, targets)
        let scores = zip(evidence.0, evidence.1).map(+)
        usual = SampleColumn(inputs.name, numbers: scores).median(of: rows)
        sampled = rows.filter { isSwapped(evidence.0[$0], evidence.1[$0]) }
        let unclear = rows.count { [usual] in abs(scores[$0]) < usual / 4 }
        guard usual > 0, sampled.count >= max(5, rows.count / 200, unclear) else { return nil }
    }

    /// Returns the swapped cells among texts that are not in the sample.
    package func cells(inputs otherInputs: TraitColumn, targets otherTargets: TraitColumn) -> [Int] {
        let ofInputs = otherInputs.evidence(for: inputs, against: targets, isSampled: false)
        let ofTargets = otherTargets.evidence(for: targets, against: inputs, isSampled: false)
        return Self.filledCells(otherInputs, otherTargets).filter { isSwapped(ofInputs[$0], ofTargets[$0]) }
    }

    private func isSwapped(_ input: Double, _ target: Double) -> Bool {
        input < 0 && target < 0 && input + target < -usual / 2
    }

    private static func filledCells(_ inputs: TraitColumn, _ targets: TraitColumn) -> [Int] {
        (0..<inputs.count).filter { !inputs.bags[$0].isEmpty && !targets.bags[$0].isEmpty }
    }
}

extension TraitColumn {
    /// Returns the mean log odds of each cell's traits and tokens for one sampled column against another.
    ///
    /// - Parameter isSampled: Whether these cells are those of `own`. A cell is not counted as evidence for itself.
    fileprivate func evidence(for own: TraitColumn, against other: TraitColumn, isSampled: Bool) -> [Double] {
        let sizes = (own: Double(own.filledCount), other: Double(other.filledCount))
        func odds(_ ownCount: Int, _ otherCount: Int) -> Double {
            log(Double(ownCount + (isSampled ? 0 : 1)) / sizes.own) - log(Double(otherCount + 1) / sizes.other)
        }
        let weights = vocabulary.keys.map { odds(own.frequency(ofToken: $0), other.frequency(ofToken: $0)) }
        var sums = bags.map { $0.reduce(0) { $0 + weights[$1] } }
        var counts = bags.map { Double($0.count) }
        for (trait, cells) in zip(index.traits, index.cells) {
            let weight = odds(own.index.count(of: trait), other.index.count(of: trait))
            for cell in cells {
                sums[cell] += weight
                counts[cell] += 1
            }
        }
        return zip(sums, counts).map(/)
    }

    private func frequency(ofToken key: UInt64) -> Int { vocabulary[key].map { frequencies[$0] } ?? 0 }
}
