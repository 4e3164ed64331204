internal import CoreAlgorithms
internal import LabelModels
internal import SemanticSimilarity
internal import Statistics

/// A linear model on the words and the binned columns of a sample. It is cheap, and shows whether and how the labels
/// depend on the inputs. A numeric label is predicted by its quantile bins.
package struct Baseline: Sendable {
    /// What a model makes of some rows that it was not trained on.
    package struct Predictions: Sendable {
        package let rows: [Int]
        /// For each row, the probability of each class, or the expected rank of a number.
        let values: [[Double]]
        /// The same for the true labels.
        let truths: [[Double]]
    }

    private static let folds = 3
    private static let quantiles = 8

    private let label: SampleColumn
    private let classes: [Int]
    private let classCount: Int
    private let inputs: Inputs

    /// - Parameter label: Numbers if it is continuous, and otherwise categories.
    package init(label: SampleColumn, columns: [SampleColumn], words: SampleWords?) {
        self.label = label
        let bins = label.bins(quantiles: Self.quantiles)
        (classes, classCount) = (bins.codes, bins.count - 1)
        inputs = Inputs(columns.map { $0.bins(quantiles: Self.quantiles) }, words: words?.vectors)
    }

    /// Predicts each row from the others, in three folds.
    ///
    /// - Parameter rows: Labeled rows in random order.
    package func crossValidate(_ rows: [Int], threads: Int) -> Predictions {
        let folds = parallelMap(Self.folds, threads: threads) { fold in
            predict(
                stride(from: fold, to: rows.count, by: Self.folds).map { rows[$0] },
                from: rows.indices.filter { $0 % Self.folds != fold }.map { rows[$0] })
        }
        return Predictions(
            rows: folds.flatMap(\.rows), values: folds.flatMap(\.values), truths: folds.flatMap(\.truths))
    }

    package func predict(_ rows: [Int], from training: [Int]) -> Predictions {
        var shares = [Double](repeating: 0, count: classCount)
        for row in training { shares[classes[row]] += 1 / Double(training.count) }
        let model = LinearClassifier(inputs, rows: training, labels: classes, shares: shares)
        let probabilities = rows.map { model.probabilities(of: inputs.entries(of: $0)).map(Double.init) }
        guard label.numbers != nil else {
            let truths = rows.map { row in (0..<classCount).map { $0 == classes[row] ? 1.0 : 0 } }
            return Predictions(rows: rows, values: probabilities, truths: truths)
        }
        let ranks = label.ranks
        var means = [Double](repeating: 0, count: classCount)
        for row in training { means[classes[row]] += ranks[row] / (shares[classes[row]] * Double(training.count)) }
        return Predictions(
            rows: rows, values: probabilities.map { [zip($0, means).reduce(0) { $0 + $1.0 * $1.1 }] },
            truths: rows.map { [ranks[$0]] })
    }

    /// Whether boosted trees find what a linear model cannot, such as a label that depends on two columns together.
    package static func treesLearn(_ label: SampleColumn, from columns: [SampleColumn], rows: [Int]) -> Bool {
        guard !columns.isEmpty else { return false }
        let commonest = label.counts.indices.max { label.counts[$0] < label.counts[$1] }
        let isPositive = label.numbers == nil ? label.codes.map { $0 == commonest } : label.ranks.map { $0 > 0.5 }
        let features = BinnedFeatures(
            columns.map { column in
                column.numbers.map(BinnedFeatures.binned)
                    ?? BinnedFeatures.binned(column.codes.map(Int32.init), categories: column.counts.count)
            })
        let (training, heldOut) = (rows.prefix(rows.count * 2 / 3), rows.dropFirst(rows.count * 2 / 3))
        let trees = BoostedTrees(features, rows: Array(training), isPositive: isPositive)
        let auc = ROCAUC(heldOut.map { trees.score(features, $0) }, isPositive: heldOut.map { isPositive[$0] })
        // About three standard errors, since a lucky result would hide that the labels are noise.
        return auc.map { $0.value - 1.5 * ($0.value - $0.low) > 0.5 } ?? false
    }
}

private struct Inputs: LinearInputs {
    private let bins: [(codes: [Int], start: Int)]
    private let words: SparseVectors?
    let dimension: Int

    init(_ columns: [(codes: [Int], count: Int)], words: SparseVectors?) {
        var end = words?.dimension ?? 0
        bins = columns.map { column in
            defer { end += column.count }
            return (column.codes, end)
        }
        (self.words, dimension) = (words, end)
    }

    /// Every row moves the weights of the columns, so together they get a shorter vector than the words.
    func entries(of row: Int) -> [LinearInput] {
        let value = 0.5 / Float(max(1, bins.count)).squareRoot()
        return (words?.entries(of: row) ?? [])
            + bins.map { LinearInput(index: Int32($0.start + $0.codes[row]), value: value) }
    }
}

extension Baseline.Predictions {
    /// The correlation of the predictions with the labels, and its z-score if they are unrelated.
    package var fit: (correlation: Double, z: Double) {
        let (guesses, labels) = (Self.centred(values), Self.centred(truths))
        let products = zip(guesses, labels).map(Self.dot)
        let (sum, squares) = (products.reduce(0, +), products.reduce(1e-12) { $0 + $1 * $1 })
        let lengths = [guesses, labels].map { $0.reduce(1e-12) { $0 + Self.dot($1, $1) } }
        return (sum / (lengths[0] * lengths[1]).squareRoot(), sum / squares.squareRoot())
    }

    /// The folds share their training rows, so shuffled labels now and then reach a z-score above 3.
    package var areNearChance: Bool { fit.z < 3 || fit.correlation < 0.15 }

    /// Whether these predictions are near chance, while others show that such labels can be predicted.
    package func lackTheFit(of others: Self) -> Bool {
        let (own, other) = (fit, others.fit)
        let upperBound = max(0, own.correlation) + 2 / Double(rows.count).squareRoot()
        let lowerBound =
            other.correlation - 2 * (1 - other.correlation * other.correlation) / Double(others.rows.count).squareRoot()
        return areNearChance && lowerBound > max(0.3, 2 * upperBound)
    }

    /// How much alike the errors are of rows that follow one another within a group.
    ///
    /// - Parameter position: A row's group and its place in the group, or nil to leave the row out.
    package func errorCorrelation(by position: (Int) -> (group: Int, place: Double)?) -> (r: Double, z: Double) {
        let errors = Self.centred(zip(truths, values).map { zip($0, $1).map(-) })
        let ordered = rows.indices.compactMap { index in position(rows[index]).map { ($0.group, $0.place, index) } }
            .sorted(by: <)
        var (product, first, second, pairs) = (0.0, 1e-12, 1e-12, 0.0)
        for (a, b) in zip(ordered, ordered.dropFirst()) where a.0 == b.0 {
            product += Self.dot(errors[a.2], errors[b.2])
            first += Self.dot(errors[a.2], errors[a.2])
            second += Self.dot(errors[b.2], errors[b.2])
            pairs += 1
        }
        let r = product / (first * second).squareRoot()
        return (r, r * pairs.squareRoot())
    }

    static func centred(_ vectors: [[Double]]) -> [[Double]] {
        guard var mean = vectors.first.map({ $0.map { _ in 0.0 } }) else { return [] }
        for vector in vectors {
            for index in mean.indices { mean[index] += vector[index] / Double(vectors.count) }
        }
        return vectors.map { zip($0, mean).map(-) }
    }

    private static func dot(_ a: [Double], _ b: [Double]) -> Double { zip(a, b).reduce(0) { $0 + $1.0 * $1.1 } }
}
