internal import CoreAlgorithms
internal import Glibc
package import SemanticSimilarity
package import Statistics
package import TextSimilarity

/// A model for each fold, trained on the sampled rows of the other folds. Together they predict any row out of sample.
package struct FoldModels: Sendable {
    /// Returns the logits of some rows, row by row.
    private typealias Model = @Sendable (_ rows: [Int]) -> [Float]

    /// The most weights that a model on words has for all classes together.
    private static let maxWeights = 16_000_000
    private static let blockLength = 1 << 13

    private let folds: Folds
    private let sample: TrainingSample
    private let threads: Int
    private let models: [Model]

    /// - Parameter texts: Returns the texts of some rows.
    package init(
        texts: @escaping @Sendable (_ rows: [Int]) -> PackedTexts, _ folds: Folds, _ sample: TrainingSample,
        threads: Int
    ) {
        let weights = TermWeights(of: texts(sample.rows), maxDimension: Self.maxWeights / folds.classes.count)
        let weigh: @Sendable ([Int]) -> [[LinearInput]] = { rows in
            weights.vectors(of: texts(rows)).map { $0.map { LinearInput(index: $0.index, value: $0.weight) } }
        }
        let blocks = sample.rows.indices.blocks(threads: threads, maxSize: 1024)
        let inputs = StoredInputs(
            dimension: weights.dimension,
            rows: parallelMap(blocks.count, threads: threads) { weigh(Array(sample.rows[blocks[$0]])) }.flatMap { $0 })
        let labels = sample.rows.map { folds.labels[$0] }
        self.init(folds, sample, threads: threads) { positions in
            let model = LinearClassifier(inputs, rows: positions, labels: labels, shares: folds.shares)
            return { rows in
                // The sample starts with the first rows, so their positions are their numbers.
                let stored = rows.prefix { $0 < sample.rows.count && sample.rows[$0] == $0 }
                return stored.flatMap { model.logits(of: inputs.rows[$0]) }
                    + weigh(Array(rows[stored.count...])).flatMap(model.logits)
            }
        }
    }

    /// - Parameter positions: The vector of each row.
    package init(vectors: DenseVectors, at positions: [Int], _ folds: Folds, _ sample: TrainingSample, threads: Int) {
        let inputs = CentredVectors(vectors, at: positions)
        self.init(folds, sample, threads: threads) { training in
            let model = LinearClassifier(
                inputs, rows: training.map { sample.rows[$0] }, labels: folds.labels, shares: folds.shares)
            return { rows in rows.flatMap { model.logits(of: inputs.entries(of: $0)) } }
        }
    }

    /// Boosts trees for each class against the rest.
    package init(columns: BinnedFeatures, _ folds: Folds, _ sample: TrainingSample, threads: Int) {
        let sampled = BinnedFeatures(
            (0..<columns.count).map { feature in sample.rows.map { columns.cells[feature * columns.rows + $0] } })
        let labels = sample.rows.map { folds.labels[$0] }
        self.init(folds, sample, threads: threads) { positions in
            func trees(for label: Int) -> BoostedTrees {
                BoostedTrees(sampled, rows: positions, isPositive: labels.map { $0 == label })
            }
            guard folds.classes.count > 2 else {
                let trees = trees(for: 1)
                return { rows in rows.flatMap { [0, Float(trees.score(columns, $0))] } }
            }
            let forests = folds.classes.indices.map(trees)
            return { rows in
                let odds = forests.map { trees in rows.map { Float(trees.score(columns, $0)) } }
                return rows.indices.flatMap { row in odds.map { -log1pf(expf(-$0[row])) } }
            }
        }
    }

    /// - Parameter train: Returns a model of the rows at some positions in the sample.
    private init(_ folds: Folds, _ sample: TrainingSample, threads: Int, train: @Sendable ([Int]) -> Model) {
        (self.folds, self.sample, self.threads) = (folds, sample, threads)
        models = parallelMap(Folds.count, threads: threads) { fold in
            train(sample.rows.indices.filter { folds.foldOfRow[sample.rows[$0]] != fold })
        }
    }

    /// Predicts the first rows, each with the model that has not seen its fold.
    ///
    /// - Complexity: Linear in the rows times the classes.
    package func logits(ofFirst rowCount: Int) -> HeldOutLogits {
        let width = folds.classes.count
        let blocks = (0..<rowCount).blocks(of: Self.blockLength)
        let logits = [Float](count: rowCount * width) { buffer in
            // Each task writes its own rows.
            nonisolated(unsafe) let logits = buffer
            _ = parallelMap(blocks.count * Folds.count, threads: threads) { task in
                let (fold, block) = task.quotientAndRemainder(dividingBy: blocks.count)
                let rows = blocks[block].filter { folds.foldOfRow[$0] == fold }
                let part = models[fold](rows)
                for (index, row) in rows.enumerated() {
                    for label in 0..<width {
                        logits[row * width + label] = part[index * width + label] + sample.corrections[label]
                    }
                }
            }
        }
        return HeldOutLogits(logits, folds)
    }
}
