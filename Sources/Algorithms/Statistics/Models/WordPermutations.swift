internal import CoreAlgorithms
internal import QuorumCore

/// A permutation test for the difference between the word frequencies of two sets of texts.
package struct WordPermutations: Sendable {
    /// One pass over the words counts them for this many permutations at once.
    private typealias Lanes = SIMD8<Int32>

    private let texts: [ArraySlice<Int32>]
    private let totals: [Int]
    private let clusterMembers: [Int]
    private let clusterStarts: [Int]

    /// - Parameters:
    ///   - texts: The word codes of the texts of both sets.
    ///   - totals: How often each word occurs in them.
    ///   - clusters: The texts that stay together.
    package init(texts: [ArraySlice<Int32>], totals: [Int], clusters: [[Int]]) {
        (self.texts, self.totals) = (texts, totals)
        clusterMembers = clusters.flatMap { $0 }
        clusterStarts = clusters.reduce(into: [0]) { $0.append($0[$0.count - 1] + $1.count) }
    }

    /// The Jensen–Shannon distances between `size` random texts and the others, for `count` fixed seeds.
    package func distances(drawing size: Int, count: Int, threads: Int) -> [Double] {
        let batches = (0..<count).blocks(of: Lanes.scalarCount)
        return parallelMap(batches.count, threads: threads) { batch -> [Double] in
            var isDrawn = [Lanes](repeating: .zero, count: texts.count)
            for (lane, seed) in batches[batch].enumerated() { draw(size, seed: seed) { isDrawn[$0][lane] = 1 } }
            var counts = [Lanes](repeating: .zero, count: totals.count)
            for (text, lanes) in isDrawn.enumerated() where lanes != .zero {
                for word in texts[text] { counts[Int(word)] &+= lanes }
            }
            return (0..<batches[batch].count).map { lane in distance { Int(counts[$0][lane]) } }
        }.flatMap { $0 }
    }

    /// Most words are rare and have the same two counts as many others. Such words can be added up to one bin
    /// without changing the distance, which saves their logarithms.
    private func distance(drawn count: (_ word: Int) -> Int) -> Double {
        let rare = 32
        var drawn = [Int](repeating: 0, count: rare * rare)
        var others = drawn
        for (word, total) in totals.enumerated() {
            let count = count(word)
            if total < rare {
                drawn[total * rare + count] += count
                others[total * rare + count] += total - count
            } else {
                drawn.append(count)
                others.append(total - count)
            }
        }
        return DistributionDistance.jensenShannon(drawn, others) ?? 0
    }

    private func draw(_ size: Int, seed: Int, _ body: (_ text: Int) -> Void) {
        var generator = SplitMix64(seed: UInt64(seed))
        var order = Array(0..<clusterStarts.count - 1)
        var (index, missing) = (0, size)
        while missing > 0 {
            order.swapAt(index, Int.random(in: index..<order.count, using: &generator))
            for member in (clusterStarts[order[index]]..<clusterStarts[order[index] + 1]).prefix(missing) {
                body(clusterMembers[member])
                missing -= 1
            }
            index += 1
        }
    }
}
