internal import CoreAlgorithms
internal import Glibc
internal import QuorumCore

/// Scores anomalies by how few random splits it takes to isolate a row (Liu, Ting and Zhou 2008).
package struct IsolationForest: Sendable {
    package static let trees = 100
    package static let sampleSize = 256

    private struct Node {
        /// In an internal node, the largest value that goes left. In a leaf, the path length: its depth plus the
        /// expected depth of the subtree that was not grown.
        var value = 0.0
        var feature: Int32 = 0
        /// The left child in the low 16 bits, and the right one in the high bits. A leaf is its own child.
        var children: Int32
    }

    private let forest: [[Node]]
    private let depth: Int
    private let expectedPathLength: Double

    /// - Parameter features: Columns of equal length, without missing values.
    package init(_ features: [[Double]], threads: Int) {
        let rows = features[0].count
        let size = min(Self.sampleSize, rows)
        let maxDepth = Int(log2(Double(max(2, size))).rounded(.up))
        depth = maxDepth
        expectedPathLength = Self.averageLength(size)
        forest = parallelMap(Self.trees, threads: threads) { tree in
            var generator = SplitMix64(seed: UInt64(tree) &* 0x9e37_79b9)
            var sample: [Int] = []
            var sampledRows = KeyNumbers(capacity: size + 1)
            while sample.count < size {
                let row = rows == size ? sample.count : Int(generator.unit() * Double(rows))
                if sampledRows.insert(UInt64(row)) == sample.count { sample.append(row) }
            }
            var nodes: [Node] = []
            Self.grow(features, sample, level: 0, maxDepth: maxDepth, &nodes, &generator)
            return nodes
        }
    }

    /// Appends a subtree of random splits to `nodes` and returns the index of its root.
    @discardableResult
    private static func grow(
        _ features: [[Double]], _ rows: [Int], level: Int, maxDepth: Int, _ nodes: inout [Node],
        _ generator: inout SplitMix64
    ) -> Int16 {
        let index = nodes.count
        nodes.append(Node(children: Int32(index << 16 | index)))
        nodes[index].value = Double(level) + averageLength(rows.count)
        guard level < maxDepth, rows.count > 1 else { return Int16(index) }
        // Try features in random order until one is not constant.
        var untried = Array(features.indices)
        while !untried.isEmpty {
            let feature = untried.remove(at: Int(generator.unit() * Double(untried.count)))
            let column = features[feature]
            let values = [Double].tabulating(rows.count) { column[rows[$0]] }
            guard let low = values.min(), let high = values.max(), low < high else { continue }
            let threshold = low + generator.unit() * (high - low)
            nodes[index].feature = Int32(feature)
            nodes[index].value = threshold
            var parted = rows
            let middle = parted.partition { !(column[$0] <= threshold) }
            let below = grow(
                features, Array(parted[..<middle]), level: level + 1, maxDepth: maxDepth, &nodes, &generator)
            let above = grow(
                features, Array(parted[middle...]), level: level + 1, maxDepth: maxDepth, &nodes, &generator)
            nodes[index].children = Int32(above) << 16 | Int32(below)
            break
        }
        return Int16(index)
    }

    /// The average path length of an unsuccessful search in a binary search tree of `count` rows.
    private static func averageLength(_ count: Int) -> Double {
        guard count > 1 else { return 0 }
        let n = Double(count)
        return count == 2 ? 1 : 2 * (log(n - 1) + 0.577_215_664_901_532_9) - 2 * (n - 1) / n
    }

    /// The anomaly score of each row, in 0...1. Outliers score near 1; without outliers, all rows score about 0.5.
    package func scores(_ features: [[Double]], threads: Int) -> [Double] {
        let rows = features[0].count
        let batchSize = 256
        return parallelMap((rows + batchSize - 1) / batchSize, threads: threads) { index in
            scores(features, index * batchSize..<min(rows, (index + 1) * batchSize))
        }.flatMap { $0 }
    }

    /// Scores a batch one tree at a time, so that the tree and a row-major copy of the batch stay in the CPU cache.
    private func scores(_ features: [[Double]], _ rows: Range<Int>) -> [Double] {
        let width = features.count
        var cells = [Double](repeating: 0, count: rows.count * width)
        for (feature, column) in features.enumerated() {
            for (index, row) in rows.enumerated() { cells[index * width + feature] = column[row] }
        }
        var sums = [Double](repeating: 0, count: rows.count)
        var places = [Int16](repeating: 0, count: rows.count)
        cells.withUnsafeBufferPointer { cells in
            places.withUnsafeMutableBufferPointer { places in
                for nodes in forest {
                    nodes.withUnsafeBufferPointer { descend($0, cells, places) }
                    for index in sums.indices { sums[index] += nodes[Int(places[index])].value }
                }
            }
        }
        return sums.map { exp2(-$0 / Double(forest.count) / expectedPathLength) }
    }

    /// Finds the leaf of each row. All rows take each step together and without a branch, since none could be predicted.
    private func descend(
        _ nodes: UnsafeBufferPointer<Node>, _ cells: UnsafeBufferPointer<Double>,
        _ places: UnsafeMutableBufferPointer<Int16>
    ) {
        let width = cells.count / places.count
        places.update(repeating: 0)
        for _ in 0..<depth {
            for row in places.indices {
                let node = nodes[Int(places[row])]
                let isLeft = cells[row &* width &+ Int(node.feature)] <= node.value
                places[row] = Int16(truncatingIfNeeded: node.children &>> (isLeft ? 0 : 16))
            }
        }
    }
}
