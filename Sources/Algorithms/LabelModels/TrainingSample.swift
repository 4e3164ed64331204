internal import Glibc

/// The rows that the models of a cross-validation learn from: the first ones, and more of each small class.
package struct TrainingSample: Sendable {
    /// So many rows of each class are taken if it has them, and if the size allows that for every class.
    package static let rowsPerClass = 100

    /// In ascending order.
    package let rows: [Int]
    /// What to add to each class's logit, because the sample has another share of that class than all rows have.
    let corrections: [Float]

    package init(of folds: Folds, size: Int) {
        let classCount = folds.classes.count
        let perFold = max(Folds.minTrainingRows / 2, min(Self.rowsPerClass, size / classCount) / Folds.count)
        var taken = [Int](repeating: 0, count: classCount * Folds.count)
        rows = folds.labels.indices.filter { row in
            let cell = folds.labels[row] * Folds.count + folds.foldOfRow[row]
            guard row < size || taken[cell] < perFold else { return false }
            taken[cell] += 1
            return true
        }
        corrections = folds.shares.enumerated().map { [rows] label, share in
            let count = taken[label * Folds.count..<(label + 1) * Folds.count].reduce(0, +)
            return Float(log(share / (Double(count) / Double(rows.count))))
        }
    }
}
