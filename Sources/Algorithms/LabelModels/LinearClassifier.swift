internal import Statistics

/// Multinomial logistic regression by stochastic gradient descent. Only stopping early regularises it.
package struct LinearClassifier: Sendable {
    private typealias Lanes = SIMD8<Float>

    private static let epochs = 3
    /// The first step's size, which falls to 0 in a straight line.
    private static let learningRate: Float = 6
    /// Every row moves the biases, so they take smaller steps.
    private static let biasRate: Float = 0.02

    private let classCount: Int
    /// For each dimension, the weights of all classes in `biases.count` blocks.
    private var weights: [Lanes]
    private var biases: [Lanes]

    /// - Parameter shares: The share of the rows in each class.
    /// - Complexity: O(entries · classes).
    package init(_ inputs: some LinearInputs, rows: [Int], labels: [Int], shares: [Double]) {
        classCount = shares.count
        biases = Array(repeating: .zero, count: (classCount + Lanes.scalarCount - 1) / Lanes.scalarCount)
        weights = Array(repeating: .zero, count: inputs.dimension * biases.count)
        let steps = Self.epochs * rows.count
        var gradient = biases
        for step in 0..<steps {
            let row = rows[step % rows.count]
            let (entries, label) = (inputs.entries(of: row), labels[row])
            score(entries, into: &gradient)
            let probability = gradient.withUnsafeMutableBytes { bytes in
                bytes.withMemoryRebound(to: Float.self) { scores in
                    Softmax.normalise(UnsafeMutableBufferPointer(rebasing: scores[..<classCount]))
                    defer { scores[label] -= 1 }
                    return scores[label]
                }
            }
            // The loss is -log(probability + share), so that the model gives up on wrong labels and does not learn them.
            let trust = probability / (probability + Float(shares[label]))
            descend(gradient, at: entries, rate: trust * Self.learningRate * Float(steps - step) / Float(steps))
        }
    }

    func logits(of entries: [LinearInput]) -> [Float] {
        var scores = biases
        score(entries, into: &scores)
        return (0..<classCount).map { scores[$0 / Lanes.scalarCount][$0 % Lanes.scalarCount] }
    }

    package func probabilities(of entries: [LinearInput]) -> [Float] {
        var values = logits(of: entries)
        values.withUnsafeMutableBufferPointer { Softmax.normalise($0) }
        return values
    }

    private func score(_ entries: [LinearInput], into scores: inout [Lanes]) {
        let blocks = biases.count
        for block in 0..<blocks {
            var sum = biases[block]
            for entry in entries { sum += entry.value * weights[Int(entry.index) &* blocks &+ block] }
            scores[block] = sum
        }
    }

    private mutating func descend(_ gradient: [Lanes], at entries: [LinearInput], rate: Float) {
        let blocks = biases.count
        for block in 0..<blocks {
            let step = rate * gradient[block]
            biases[block] -= Self.biasRate * step
            weights.withUnsafeMutableBufferPointer { weights in
                for entry in entries { weights[Int(entry.index) &* blocks &+ block] -= entry.value * step }
            }
        }
    }
}
