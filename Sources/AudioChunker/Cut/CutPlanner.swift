import QuorumCore

/// Chooses the globally optimal set of cuts by online dynamic programming.
///
/// The cost of a plan is the sum of its cut penalties (low for long, deep pauses; high for forced cuts) and length
/// penalties (zero from 1/3 to 5/6 of the maximum, rising towards either limit). The maximum length is a hard limit.
///
/// As in streaming Viterbi decoding, the best paths to the latest candidates soon share a prefix. Those cuts are
/// optimal whatever follows, so they are emitted before the recording ends.
struct CutPlanner {
    /// The penalties for a chunk of the minimum and of the maximum length.
    static let shortWeight = 3.0
    static let longWeight = 1.0
    /// A chunk below the minimum length costs more than a forced cut.
    static let underMinimumWeight = 500.0

    /// The best plan that ends with a cut.
    private struct Node {
        let candidate: CutCandidate?
        let seconds: Double
        var cost = Double.infinity
        /// The index of the previous cut's node.
        var previous = -1
    }

    private let minimum: Double
    private let maximum: Double
    /// Chunk lengths from `targetLow` to `targetHigh` seconds have no penalty.
    private let targetLow: Double
    private let targetHigh: Double
    /// The most recently finalised cut (or the start of the recording), followed by all later candidates.
    private var nodes: [Node]
    /// The index of the first node within the maximum chunk length of the last node.
    private var firstInRange = 0

    /// - Parameter slack: How far `CutRefiner` may later move a cut in either direction, in seconds.
    /// - Parameter firstFrame: Where the first chunk starts.
    init(_ settings: ChunkingSettings, slack: Double, firstFrame: Int = 0) {
        nodes = [Node(candidate: nil, seconds: Self.seconds(firstFrame), cost: 0)]
        maximum = settings.maximum - 2 * slack
        minimum = settings.minimum + 2 * slack
        targetLow = max(minimum, settings.maximum / 3)
        targetHigh = max(targetLow, settings.maximum * 5 / 6)
    }

    /// Adds a candidate, which must come after all previous ones.
    ///
    /// - Complexity: O(candidates within the maximum length).
    mutating func add(_ candidate: CutCandidate) {
        append(Node(candidate: candidate, seconds: Self.seconds(candidate.frame)), cut: candidate.cost)
    }

    /// Removes and returns the cuts that are now final, in time order.
    ///
    /// - Complexity: O(pending candidates).
    mutating func takeFinalCuts() -> [CutCandidate] {
        guard let last = nodes.last else { return [] }
        // Trace back from every node that a later cut could follow, until all of their paths meet.
        var isOnPath = nodes.map { $0.cost < .infinity && last.seconds - $0.seconds <= maximum + 1e-9 }
        var pathCount = isOnPath.count(where: \.self)
        guard pathCount > 0 else { return [] }
        var position = nodes.count - 1
        while true {
            if isOnPath[position] {
                guard pathCount > 1 else { break }
                let previous = nodes[position].previous
                if isOnPath[previous] { pathCount -= 1 }
                isOnPath[previous] = true
            }
            position -= 1
        }
        let finalCuts = path(to: position)
        nodes.removeFirst(position)
        firstInRange = max(0, firstInRange - position)
        for index in nodes.indices { nodes[index].previous -= position }
        return finalCuts
    }

    /// Returns the remaining cuts in time order, excluding the end of the source.
    ///
    /// - Parameter frameCount: The length of the source.
    mutating func finish(frameCount: Int) -> [CutCandidate] {
        append(Node(candidate: nil, seconds: Self.seconds(frameCount)), cut: 0)
        return path(to: nodes[nodes.count - 1].previous)
    }

    private static func seconds(_ frame: Int) -> Double { Double(frame) / Double(BandLevels.framesPerSecond) }

    /// Links a node to its cheapest predecessor and appends it. `cut` is the penalty of the node's own cut.
    private mutating func append(_ node: Node, cut: Double) {
        var node = node
        // The slack leaves enough room that rounding cannot exceed the maximum length.
        while firstInRange < nodes.count, node.seconds - nodes[firstInRange].seconds > maximum + 1e-9 {
            firstInRange += 1
        }
        for start in firstInRange..<nodes.count {
            let total = nodes[start].cost + cost(ofLength: node.seconds - nodes[start].seconds) + cut
            if total < node.cost { (node.cost, node.previous) = (total, start) }
        }
        nodes.append(node)
    }

    /// Returns the cuts on the best path to a node, excluding the first node.
    private func path(to end: Int) -> [CutCandidate] {
        var cuts: [CutCandidate] = []
        var position = end
        while position > 0 {
            if let candidate = nodes[position].candidate { cuts.append(candidate) }
            position = nodes[position].previous
        }
        return cuts.reversed()
    }

    private func cost(ofLength length: Double) -> Double {
        if length < minimum { return Self.underMinimumWeight * (1 + (minimum - length) / minimum) }
        if length < targetLow {
            let deviation = (targetLow - length) / (targetLow - minimum)
            return Self.shortWeight * deviation * deviation
        }
        guard length > targetHigh else { return 0 }
        let deviation = (length - targetHigh) / (maximum - targetHigh)
        return Self.longWeight * deviation * deviation
    }
}
