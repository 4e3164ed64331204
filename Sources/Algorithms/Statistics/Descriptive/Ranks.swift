internal import CoreAlgorithms

/// The 1-based ranks of a sample. Tied values get the average of their ranks.
package struct Ranks: Sendable {
    package let ranks: [Double]

    /// - Precondition: No value is NaN.
    /// - Complexity: O(*n*).
    package init(_ values: [Double]) {
        self.init(values, order: Self.order(of: values))
    }

    /// The indices of the values that are not NaN, in the ascending order of those.
    package static func order(of values: [Double]) -> [Int32] {
        RadixSort.sortedIndices(.tabulating(values.count) { values[$0].isNaN ? .max : SortKey.of(values[$0]) })
            .dropLast(values.count { $0.isNaN })
    }

    /// Ranks only the values in `order`. The others get 0.
    package init(_ values: [Double], order: [Int32]) {
        var ranks = [Double](repeating: 0, count: values.count)
        var start = 0
        while start < order.count {
            var end = start + 1
            while end < order.count, values[Int(order[end])] == values[Int(order[start])] { end += 1 }
            for place in start..<end { ranks[Int(order[place])] = Double(start + end + 1) / 2 }
            start = end
        }
        self.ranks = ranks
    }
}
