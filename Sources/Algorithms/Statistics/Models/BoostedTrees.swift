internal import CoreAlgorithms
internal import Glibc

/// A binary classifier of gradient-boosted trees on binned features (Friedman 2001, with the second-order objective of
/// Chen and Guestrin 2016).
package struct BoostedTrees: Sendable {
    private static let treeCount = 30
    private static let depth = 3
    private static let learningRate = 0.3
    private static let l2Penalty = 1.0
    private static let minLeafSize = 10

    /// The gradient and the Hessian of the log loss.
    private typealias Derivatives = SIMD2<Double>
    private typealias Bin = (sum: Derivatives, rows: Int)

    private struct Tree {
        /// The split feature of each internal node, in heap order. A feature of -1 sends all rows left.
        var features: [Int]
        var thresholds: [UInt8]
        var leaves: [Double]
    }

    private var forest: [Tree] = []
    private var baseScore = 0.0
    /// The total split gain of each feature, a measure of its importance.
    package private(set) var gains: [Double]

    /// - Parameters:
    ///   - rows: The training rows.
    ///   - isPositive: The class of each row of `features`.
    /// - Complexity: O(trees · depth · features · rows).
    package init(_ features: BinnedFeatures, rows: [Int], isPositive: [Bool]) {
        gains = [Double](repeating: 0, count: features.count)
        let positives = Double(rows.count { isPositive[$0] })
        baseScore = log((positives + 0.5) / (Double(rows.count) - positives + 0.5))
        var scores = [Double](repeating: baseScore, count: rows.count)
        let cells = (0..<features.count).map { feature in
            [UInt8].tabulating(rows.count) { features.cells[feature * features.rows + rows[$0]] }
        }
        for _ in 0..<Self.treeCount {
            let derivatives = [Derivatives].tabulating(rows.count) { index in
                let probability = 1 / (1 + exp(-scores[index]))
                return Derivatives(probability - (isPositive[rows[index]] ? 1 : 0), probability * (1 - probability))
            }
            let (tree, leaves) = grow(cells, derivatives)
            forest.append(tree)
            for index in rows.indices { scores[index] += tree.leaves[leaves[index]] }
        }
    }

    /// Grows one tree level by level, and returns it with the leaf of each row.
    ///
    /// - Parameter cells: The bins of the training rows, by feature.
    private mutating func grow(_ cells: [[UInt8]], _ derivatives: [Derivatives]) -> (Tree, [Int]) {
        var tree = Tree(features: [], thresholds: [], leaves: [])
        // The node of each row, numbered from 0 within the current level.
        var nodes = [Int](repeating: 0, count: derivatives.count)
        for level in 0..<Self.depth {
            let width = 1 << level
            var best = [(gain: Double, feature: Int, threshold: UInt8)](repeating: (1e-9, -1, 0), count: width)
            for feature in cells.indices {
                let sums = Self.sums(cells[feature], nodes, derivatives, width: width)
                for node in 0..<width {
                    if let split = Self.split(sums, node), split.gain > best[node].gain {
                        best[node] = (split.gain, feature, split.threshold)
                    }
                }
            }
            for node in best where node.feature >= 0 { gains[node.feature] += node.gain }
            tree.features += best.map(\.feature)
            tree.thresholds += best.map(\.threshold)
            nodes = .tabulating(nodes.count) { [nodes] row in
                let node = best[nodes[row]]
                guard node.feature >= 0 else { return 2 &* nodes[row] }
                return 2 &* nodes[row] &+ (cells[node.feature][row] > node.threshold ? 1 : 0)
            }
        }
        var totals = [Double](repeating: 0, count: 2 << Self.depth)
        for (index, node) in nodes.enumerated() {
            totals[2 * node] += derivatives[index].x
            totals[2 * node + 1] += derivatives[index].y
        }
        tree.leaves = (0..<1 << Self.depth).map { leaf in
            -Self.learningRate * totals[2 * leaf] / (totals[2 * leaf + 1] + Self.l2Penalty)
        }
        return (tree, nodes)
    }

    /// Sums the gradient, Hessian and row count for each node and bin.
    private static func sums(_ cells: [UInt8], _ nodes: [Int], _ derivatives: [Derivatives], width: Int) -> [Bin] {
        Array(count: width * BinnedFeatures.bins) { bins in
            bins.initialize(repeating: (.zero, 0))
            for row in 0..<cells.count {
                let bin = nodes[row] &* BinnedFeatures.bins &+ Int(cells[row])
                bins[bin].sum += derivatives[row]
                bins[bin].rows &+= 1
            }
        }
    }

    /// Finds a node's best split. Bins up to and including `threshold` go left.
    private static func split(_ sums: [Bin], _ node: Int) -> (gain: Double, threshold: UInt8)? {
        let bins = node * BinnedFeatures.bins..<(node + 1) * BinnedFeatures.bins
        var total: Bin = (.zero, 0)
        for bin in bins { total = (total.sum + sums[bin].sum, total.rows + sums[bin].rows) }
        func objective(_ sum: Derivatives) -> Double { sum.x * sum.x / (sum.y + l2Penalty) }
        var best: (gain: Double, threshold: UInt8)?
        var left: Bin = (.zero, 0)
        for bin in bins where sums[bin].rows > 0 {
            left = (left.sum + sums[bin].sum, left.rows + sums[bin].rows)
            guard left.rows >= minLeafSize, total.rows - left.rows >= minLeafSize else { continue }
            let gain = objective(left.sum) + objective(total.sum - left.sum) - objective(total.sum)
            if gain > best?.gain ?? 0 { best = (gain, UInt8(bin - bins.lowerBound)) }
        }
        return best
    }

    /// The predicted log odds that a row is positive.
    package func score(_ features: BinnedFeatures, _ row: Int) -> Double {
        forest.reduce(baseScore) { score, tree in
            var node = 0
            for level in 0..<Self.depth {
                let offset = (1 << level) - 1 + node
                let feature = tree.features[offset]
                let goesRight = feature >= 0 && features.cells[feature * features.rows + row] > tree.thresholds[offset]
                node = node * 2 + (goesRight ? 1 : 0)
            }
            return score + tree.leaves[node]
        }
    }
}
