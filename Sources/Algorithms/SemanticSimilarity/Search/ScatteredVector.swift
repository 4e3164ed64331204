internal import CByteScans

/// A sum of sparse vectors with a place for every dimension, so that products with it need no merging.
package struct ScatteredVector {
    private var weights: [Float]

    package init(dimension: Int) { weights = Array(repeating: 0, count: dimension) }

    package mutating func add(_ vector: Int32, of vectors: SparseVectors) {
        weights.withUnsafeMutableBufferPointer { weights in
            vectors.withEntries(of: vector) { for entry in $0 { weights[Int(entry.index)] += entry.weight } }
        }
    }

    /// Sets the dimensions that a vector has to zero.
    package mutating func clear(_ vector: Int32, of vectors: SparseVectors) {
        weights.withUnsafeMutableBufferPointer { weights in
            vectors.withEntries(of: vector) { for entry in $0 { weights[Int(entry.index)] = 0 } }
        }
    }

    package func product(with vector: Int32, of vectors: SparseVectors) -> Float {
        weights.withUnsafeBufferPointer { weights in
            vectors.withEntries(of: vector) { entries in
                func term(_ index: Int) -> Float { entries[index].weight * weights[Int(entries[index].index)] }
                // With one sum, each addition would wait for the one before.
                var even: Float = entries.count.isMultiple(of: 2) ? 0 : term(entries.count - 1)
                var odd: Float = 0
                for pair in 0..<entries.count / 2 {
                    even += term(2 &* pair)
                    odd += term(2 &* pair &+ 1)
                }
                return even + odd
            }
        }
    }
}

extension SparseVectors {
    /// Starts loading a vector from memory.
    func prefetch(_ vector: Int32) { prefetch(range(of: vector)) }

    /// The same for the vector with these entries.
    func prefetch(_ range: Range<Int>) {
        entries.withUnsafeBufferPointer { entries in
            for index in stride(from: range.lowerBound, to: min(range.lowerBound + 32, range.upperBound), by: 8) {
                prefetch_cache_line(entries.baseAddress! + index)
            }
        }
    }

    @inline(__always)
    func withEntries<Result>(of vector: Int32, _ body: (UnsafeBufferPointer<Entry>) -> Result) -> Result {
        entries.withUnsafeBufferPointer { body(UnsafeBufferPointer(rebasing: $0[range(of: vector)])) }
    }
}
