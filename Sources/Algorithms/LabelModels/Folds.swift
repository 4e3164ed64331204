internal import CoreAlgorithms

/// Labeled rows, divided for cross-validation. Related rows share a fold, and each class is spread evenly.
package struct Folds: Sendable {
    package static let count = 5
    /// A class is left out unless every fold's model has this many of its rows to learn from.
    package static let minTrainingRows = 8

    /// The positions of the rows that take part. Everything else in this module numbers only these.
    package let rows: [Int]
    /// The original number of each class that takes part.
    package let classes: [Int]
    /// The class of each row, as an index into `classes`.
    package let labels: [Int]
    /// The share of rows in each class.
    package let shares: [Double]
    /// Equal for related rows.
    let clusters: [Int]
    let foldOfRow: [Int]

    /// - Parameters:
    ///   - labels: The class of each row. The rows must be in random order.
    ///   - relations: A code for each row. Rows with the same code are related, unless it is negative.
    package init(labels: [Int], classCount: Int, relations: [[Int]]) {
        let clusters = Self.clusters(of: labels.count, relations)
        var sizes = [[Int]](repeating: Array(repeating: 0, count: Self.count), count: classCount)
        var folds = [Int](repeating: 0, count: labels.count)
        Self.forEachCluster(clusters) { rows in
            func crowding(_ fold: Int) -> Int { rows.reduce(0) { $0 + sizes[labels[Int($1)]][fold] } }
            let fold = (0..<Self.count).min { crowding($0) < crowding($1) }!
            for row in rows {
                folds[Int(row)] = fold
                sizes[labels[Int(row)]][fold] += 1
            }
        }
        classes = sizes.indices.filter { sizes[$0].reduce(0, +) - sizes[$0].max()! >= Self.minTrainingRows }
        var numbers = [Int](repeating: -1, count: classCount)
        for (number, label) in classes.enumerated() { numbers[label] = number }
        let rows = labels.indices.filter { numbers[labels[$0]] >= 0 }
        shares = classes.map { Double(sizes[$0].reduce(0, +)) / Double(rows.count) }
        (self.rows, self.labels) = (rows, rows.map { numbers[labels[$0]] })
        (self.clusters, foldOfRow) = (rows.map { clusters[$0] }, rows.map { folds[$0] })
    }

    private static func clusters(of count: Int, _ relations: [[Int]]) -> [Int] {
        var sets = UnionFind(count: count)
        for codes in relations {
            let order = RadixSort.sortedIndices(codes.map { UInt64(truncatingIfNeeded: $0 &+ 1) })
            for (last, row) in zip(order, order.dropFirst()) where codes[Int(row)] >= 0 {
                if codes[Int(last)] == codes[Int(row)] { sets.union(last, row) }
            }
        }
        return (0..<Int32(count)).map { Int(sets.find($0)) }
    }

    /// Calls `body` with the rows of each cluster: the largest first, and otherwise in the order of their first rows.
    private static func forEachCluster(_ clusters: [Int], _ body: (ArraySlice<Int32>) -> Void) {
        var members = [(count: Int, first: Int)](repeating: (0, 0), count: clusters.count)
        for row in clusters.indices.reversed() { members[clusters[row]] = (members[clusters[row]].count + 1, row) }
        let order = RadixSort.sortedIndices(
            clusters.map { UInt64(clusters.count - members[$0].count) << 32 | UInt64(members[$0].first) })
        var start = 0
        while start < order.count {
            let end = start + members[clusters[Int(order[start])]].count
            body(order[start..<end])
            start = end
        }
    }
}
