package import SemanticSimilarity

package struct LinearInput: Sendable {
    let index: Int32
    let value: Float

    package init(index: Int32, value: Float) { (self.index, self.value) = (index, value) }
}

/// A vector for each row, with a length of about 1.
package protocol LinearInputs: Sendable {
    var dimension: Int { get }

    func entries(of row: Int) -> [LinearInput]
}

extension SparseVectors: LinearInputs {
    package func entries(of row: Int) -> [LinearInput] {
        entries[range(of: Int32(row))].map { LinearInput(index: $0.index, value: $0.weight) }
    }
}

struct StoredInputs: LinearInputs {
    let dimension: Int
    let rows: [[LinearInput]]

    func entries(of row: Int) -> [LinearInput] { rows[row] }
}

/// Embeddings less their mean. Some models put all texts into a narrow cone, where gradient descent would crawl.
struct CentredVectors: LinearInputs {
    private let vectors: DenseVectors
    private let positions: [Int]
    private let mean: [Float]
    private let scale: Float

    /// - Parameter positions: The vector of each row.
    init(_ vectors: DenseVectors, at positions: [Int]) {
        (self.vectors, self.positions) = (vectors, positions)
        mean = vectors.sum(of: positions.map { Int32($0) }).map { $0 / Float(positions.count) }
        scale = 1 / max(1e-4, mean.reduce(1) { $0 - $1 * $1 }).squareRoot()
    }

    var dimension: Int { mean.count }

    func entries(of row: Int) -> [LinearInput] {
        let (values, start) = (vectors.values, positions[row] * dimension)
        return mean.indices.map { .init(index: Int32($0), value: (values[start + $0] - mean[$0]) * scale) }
    }
}
