/// Equal-frequency bins.
@usableFromInline
package struct QuantileBins: Sendable {
    /// The lower bound of every bin but the first, strictly ascending.
    @usableFromInline package let edges: [Double]

    package var count: Int { edges.count + 1 }

    /// Creates up to `bins` bins. Tied values can reduce the number.
    ///
    /// - Precondition: `sorted` is ascending, not empty and free of NaNs.
    package init(_ sorted: [Double], bins: Int) {
        self.init(count: sorted.count, bins: bins) { sorted[$0] }
    }

    /// - Parameter value: Returns the value with one of `ranks(count:bins:)`.
    package init(count: Int, bins: Int, _ value: (Int) -> Double) {
        let values = Self.ranks(count: count, bins: bins).map(value)
        var edges: [Double] = []
        for edge in values.dropFirst() where edge > values[0] && edge != edges.last { edges.append(edge) }
        self.edges = edges
    }

    package init(edges: [Double]) { self.edges = edges }

    /// The 0-based rank of the first value of each bin.
    package static func ranks(count: Int, bins: Int) -> [Int] { (0..<bins).map { $0 * count / bins } }

    /// - Complexity: O(log bins).
    @inlinable
    package func bin(of number: Double) -> Int {
        edges.withUnsafeBufferPointer { edges in
            // The number of steps does not depend on the number, so no branch is mispredicted.
            var low = 0
            var length = edges.count &+ 1
            while length > 1 {
                let half = length &>> 1
                low &+= half &* (edges[low &+ half &- 1] > number ? 0 : 1)
                length &-= half
            }
            return low
        }
    }
}
