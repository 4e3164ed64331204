internal import Consensus

/// Classes whose rows in one split look like those of another class in training.
package struct SwappedClasses: Sendable {
    /// One cycle of classes needs this z-score, both for being swapped in the split and for being learnable.
    private static let minCycleZ = 2.0

    /// For each swapped class, the class that its rows resemble.
    package let resembled: [(given: Int, actual: Int)]
    /// The rows that are predicted as the class that their label was swapped with.
    package let rows: [Int]
    package let z: Double

    /// Finds the renaming of the classes that fits the split best, and tests each of its cycles.
    ///
    /// - Parameters:
    ///   - predictions: Those for the split, by a model of training.
    ///   - heldOut: The cross-validated predictions for training.
    package init?(_ predictions: Baseline.Predictions, training heldOut: Baseline.Predictions) {
        guard let classes = heldOut.values.first?.count, classes > 1 else { return nil }
        let shares = (0..<classes).map { label in heldOut.truths.reduce(0) { $0 + $1[label] } }
            .map { $0 / Double(heldOut.rows.count) }
        let (split, training) = (Confusion(predictions, shares: shares), Confusion(heldOut, shares: shares))
        let renamed = split.bestRenaming()
        let cycles = Self.cycles(of: renamed).filter { cycle in
            split.z(renaming: cycle, renamed) >= Self.minCycleZ
                && training.z(renaming: cycle, renamed) <= -Self.minCycleZ
        }
        guard !cycles.isEmpty else { return nil }
        let swapped = cycles.flatMap { $0 }
        resembled = swapped.map { (given: renamed[$0], actual: $0) }.sorted(by: <)
        rows = predictions.rows.indices
            .filter { swapped.contains(split.guesses[$0]) && renamed[split.guesses[$0]] == split.labels[$0] }
            .map { predictions.rows[$0] }
        z = split.z(renaming: swapped, renamed)
    }

    private static func cycles(of renamed: [Int]) -> [[Int]] {
        renamed.indices.compactMap { start in
            let cycle = Array(sequence(first: start) { renamed[$0] == start ? nil : renamed[$0] })
            return cycle.count > 1 && cycle.min() == start ? cycle : nil
        }
    }
}

private struct Confusion {
    let labels: [Int]
    let guesses: [Int]
    private let sizes: [Int]

    /// The guess is the class whose probability most exceeds its share, so that rare classes are guessed too.
    init(_ predictions: Baseline.Predictions, shares: [Double]) {
        labels = predictions.truths.map { $0.firstIndex(of: 1)! }
        guesses = predictions.values.map { own in own.indices.max { own[$0] - shares[$0] < own[$1] - shares[$1] }! }
        sizes = labels.reduce(into: shares.map { _ in 0 }) { $0[$1] += 1 }
    }

    /// The label that goes with each guess. A class keeps its name on a tie.
    func bestRenaming() -> [Int] {
        var gains = sizes.indices.map { guess in sizes.indices.map { $0 == guess ? 2 : 1 } }
        for (guess, label) in zip(guesses, labels) { gains[guess][label] += 2 }
        return OptimalAssignment.maximising(gains).map { $0! }
    }

    /// Whether the guesses fit the labels of some classes better after renaming. Each class counts the same, so that
    /// another mix of them explains nothing.
    func z(renaming classes: [Int], _ renamed: [Int]) -> Double {
        guard classes.allSatisfy({ sizes[$0] > 0 }) else { return 0 }
        var (sum, squares) = (0.0, 1e-12)
        for (guess, label) in zip(guesses, labels) where classes.contains(label) {
            let gain = Double((renamed[guess] == label ? 1 : 0) - (guess == label ? 1 : 0)) / Double(sizes[label])
            (sum, squares) = (sum + gain, squares + gain * gain)
        }
        return sum / squares.squareRoot()
    }
}
