internal import Glibc
package import SemanticSimilarity
package import Statistics
package import TextSimilarity

/// What a cross-validated model makes of each row.
package struct HeldOutLogits: Sendable {
    let folds: Folds
    /// For each row, one for each class.
    private let logits: [Float]

    package init(texts: PackedTexts, _ folds: Folds, threads: Int) {
        self.init(linearIn: SparseVectors(wordsAndPairsOf: texts, threads: threads), folds, threads: threads)
    }

    /// - Parameter positions: The vector of each row.
    package init(vectors: DenseVectors, at positions: [Int], _ folds: Folds, threads: Int) {
        self.init(linearIn: CentredVectors(vectors, at: positions), folds, threads: threads)
    }

    /// Boosts trees for each class against the rest.
    package init(columns: BinnedFeatures, _ folds: Folds, threads: Int) {
        self.folds = folds
        logits = folds.logits(threads: threads) { training, heldOut in
            func logOdds(of label: Int) -> [Float] {
                let trees = BoostedTrees(columns, rows: training, isPositive: folds.labels.map { $0 == label })
                return heldOut.map { Float(trees.score(columns, $0)) }
            }
            guard folds.classes.count > 2 else { return logOdds(of: 1).flatMap { [0, $0] } }
            let odds = folds.classes.indices.map(logOdds)
            return heldOut.indices.flatMap { row in odds.map { -log1pf(expf(-$0[row])) } }
        }
    }

    private init(linearIn inputs: some LinearInputs, _ folds: Folds, threads: Int) {
        self.folds = folds
        logits = folds.logits(threads: threads) { training, heldOut in
            let model = LinearClassifier(inputs, rows: training, labels: folds.labels, shares: folds.shares)
            return heldOut.flatMap { model.logits(of: inputs.entries(of: $0)) }
        }
    }

    /// Calls `body` with each row's probabilities, after multiplying its logits by `sharpness`.
    func forEachRow(sharpness: Float, _ body: (_ row: Int, _ probabilities: [Float]) -> Void) {
        let width = folds.classes.count
        var probabilities = [Float](repeating: 0, count: width)
        for row in folds.labels.indices {
            probabilities.withUnsafeMutableBufferPointer { values in
                for label in 0..<width { values[label] = sharpness * logits[row * width + label] }
                softmax(values)
            }
            body(row, probabilities)
        }
    }
}
