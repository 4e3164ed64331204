/// A classification tree (CART, Gini impurity) on a single numeric feature.
struct ClassificationTree {
    private struct Node {
        /// Values up to and including the threshold go left. NaN in a leaf.
        var threshold = Double.nan
        var left = -1
        var right = -1
        var leafIndex = 0
        var counts: [Int]
    }

    private var nodes: [Node] = []
    private let classes: Int
    private let minLeafSize: Int
    private let maxDepth: Int

    /// - Parameter rows: The training rows, sorted by value.
    /// - Complexity: O(*n* · classes) per level.
    init(_ rows: [(value: Double, label: Int)], classes: Int, minLeafSize: Int, maxDepth: Int) {
        self.maxDepth = maxDepth
        self.classes = classes
        self.minLeafSize = minLeafSize
        _ = rows.withUnsafeBufferPointer { grow($0[...], level: 0) }
        var leaves = 0
        for node in nodes.indices where nodes[node].left < 0 {
            nodes[node].leafIndex = leaves
            leaves += 1
        }
    }

    /// Appends the subtree for `rows` to `nodes` and returns the index of its root.
    private mutating func grow(_ rows: Slice<UnsafeBufferPointer<(value: Double, label: Int)>>, level: Int) -> Int {
        var counts = [Int](repeating: 0, count: classes)
        for row in rows { counts[row.label] += 1 }
        let node = nodes.count
        nodes.append(Node(counts: counts))
        guard level < maxDepth, let split = bestSplit(rows, counts) else { return node }
        nodes[node].threshold = Midpoint.between(rows[split - 1].value, rows[split].value)
        let left = grow(rows[..<split], level: level + 1)
        let right = grow(rows[split...], level: level + 1)
        nodes[node].left = left
        nodes[node].right = right
        return node
    }

    /// Returns the first index to the right of the best split, or nil if no split reduces impurity.
    private func bestSplit(_ rows: Slice<UnsafeBufferPointer<(value: Double, label: Int)>>, _ counts: [Int]) -> Int? {
        let total = Double(rows.count)
        // Minimising the weighted Gini impurity is the same as maximising the sum of squared class counts over size.
        func purity(_ squares: Int, _ size: Double) -> Double { Double(squares) / size }
        let left = UnsafeMutableBufferPointer<Int>.allocate(capacity: classes)
        defer { left.deallocate() }
        left.initialize(repeating: 0)
        var leftSquares = 0
        var rightSquares = counts.reduce(0) { $0 + $1 * $1 }
        var bestPurity = purity(rightSquares, total) + 1e-9 * total
        var splitIndex: Int?
        for index in rows.indices.dropLast() {
            let label = rows.base[index].label
            // Move one row to the left, using (n ± 1)² = n² ± 2n + 1.
            leftSquares &+= 2 &* left[label] &+ 1
            rightSquares &-= 2 &* (counts[label] &- left[label]) &- 1
            left[label] &+= 1
            let size = index - rows.startIndex + 1
            guard rows.base[index].value < rows.base[index &+ 1].value, size >= minLeafSize,
                rows.count - size >= minLeafSize
            else { continue }
            let splitPurity = purity(leftSquares, Double(size)) + purity(rightSquares, total - Double(size))
            if splitPurity > bestPurity {
                bestPurity = splitPurity
                splitIndex = index + 1
            }
        }
        return splitIndex
    }

    /// The class counts of the training rows in each leaf.
    var leaves: [[Int]] { nodes.filter { $0.left < 0 }.map(\.counts) }

    /// The index in `leaves` of the leaf that a value falls into.
    func leaf(_ value: Double) -> Int {
        var node = 0
        while nodes[node].left >= 0 { node = value <= nodes[node].threshold ? nodes[node].left : nodes[node].right }
        return nodes[node].leafIndex
    }
}
