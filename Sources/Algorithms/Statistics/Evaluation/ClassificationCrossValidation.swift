internal import CoreAlgorithms

/// Computes out-of-fold class predictions from a single feature.
package struct ClassificationCrossValidation: Sendable {
    package let labels: [Int]
    package let classes: Int
    /// The 0-based fold of each row.
    package let folds: [Int]
    package let foldCount: Int

    package init(labels: [Int], classes: Int, folds: [Int], foldCount: Int) {
        self.labels = labels
        self.classes = classes
        self.folds = folds
        self.foldCount = foldCount
    }

    /// Predicts from a numeric feature with a decision tree. Missing values form a leaf of their own.
    ///
    /// - Complexity: O(rows · folds · depth).
    package func predictions(numbers: [Double], maxDepth: Int = 5) -> Predictions {
        let present = numbers.indices.filter { !numbers[$0].isNaN }
        let order = RadixSort.sortedIndices(present.map { SortKey.of(numbers[$0]) }).map { present[Int($0)] }
        var predictions = Predictions(rows: numbers.count, classes: classes)
        let sorted = order.map { (value: numbers[$0], label: labels[$0], fold: folds[$0]) }
        var heldOut = [[Int]](repeating: [], count: foldCount)
        for row in order { heldOut[folds[row]].append(row) }
        let absent = numbers.indices.filter { numbers[$0].isNaN }
        for fold in 0..<foldCount {
            let training = [(value: Double, label: Int)](unsafeUninitializedCapacity: sorted.count) {
                training, length in
                var count = 0
                for row in sorted {
                    training[count] = (row.value, row.label)
                    count &+= row.fold == fold ? 0 : 1
                }
                length = count
            }
            let tree = ClassificationTree(
                training, classes: classes, minLeafSize: max(5, training.count / 200), maxDepth: maxDepth)
            var missing = [Int](repeating: 0, count: classes)
            for row in absent where folds[row] != fold { missing[labels[row]] += 1 }
            let missingGroup = predictions.add(missing)
            let leafGroups = tree.leaves.map { predictions.add($0) }
            for row in absent where folds[row] == fold { predictions.groups[row] = missingGroup }
            for row in heldOut[fold] { predictions.groups[row] = leafGroups[tree.leaf(numbers[row])] }
        }
        return predictions
    }

    /// Predicts from a categorical feature by the label frequencies of each category. Missing values (-1) form a
    /// category of their own.
    ///
    /// - Complexity: O(folds · (rows + values · classes)).
    package func predictions(values: [Int32], count: Int) -> Predictions {
        var predictions = Predictions(rows: values.count, classes: classes)
        for fold in 0..<foldCount {
            var training = [Int](repeating: 0, count: (count + 1) * classes)
            var classCounts = [Int](repeating: 0, count: classes)
            for row in values.indices where folds[row] != fold {
                training[(Int(values[row]) + 1) * classes + labels[row]] += 1
                classCounts[labels[row]] += 1
            }
            let unseenGroup = predictions.add(classCounts)
            var valueGroups = [Int32](repeating: -1, count: count + 1)
            for row in values.indices where folds[row] == fold {
                let value = Int(values[row]) + 1
                if valueGroups[value] < 0 {
                    let counts = training[value * classes..<(value + 1) * classes]
                    valueGroups[value] = counts.contains { $0 > 0 } ? predictions.add(counts) : unseenGroup
                }
                predictions.groups[row] = valueGroups[value]
            }
        }
        return predictions
    }
}
