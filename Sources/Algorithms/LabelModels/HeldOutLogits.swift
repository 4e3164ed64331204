internal import Statistics

/// What a cross-validated model makes of the first rows of some folds, or of all.
package struct HeldOutLogits: Sendable {
    let folds: Folds
    private(set) var rowCount: Int
    /// For each row, one for each class.
    private let logits: [Float]

    init(_ logits: [Float], _ folds: Folds) {
        (self.logits, self.folds, rowCount) = (logits, folds, logits.count / folds.classes.count)
    }

    /// The logits of the first rows, which are a random sample.
    func prefix(_ count: Int) -> HeldOutLogits {
        var first = self
        first.rowCount = min(count, rowCount)
        return first
    }

    /// Calls `body` with each row's probabilities, after multiplying its logits by `sharpness`.
    func forEachRow(sharpness: Float, _ body: (_ row: Int, _ probabilities: [Float]) -> Void) {
        let width = folds.classes.count
        var probabilities = [Float](repeating: 0, count: width)
        for row in 0..<rowCount {
            probabilities.withUnsafeMutableBufferPointer { values in
                for label in 0..<width { values[label] = sharpness * logits[row * width + label] }
                Softmax.normalise(values)
            }
            body(row, probabilities)
        }
    }
}
