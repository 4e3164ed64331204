internal import CoreAlgorithms
internal import QuorumCore

/// A permutation test for the difference between the word frequencies of two sets of texts.
package struct WordPermutations: Sendable {
    /// One pass over the words counts them for this many permutations at once.
    private typealias Lanes = SIMD8<Int32>

    /// Words that occur less often share bins.
    private static let rare = 32

    private let texts: [ArraySlice<Int32>]
    private let totals: [Int]
    private let clusterMembers: [Int]
    private let clusterStarts: [Int]

    /// - Parameters:
    ///   - texts: The word codes of the texts of both sets.
    ///   - totals: How often each word occurs in them.
    ///   - clusters: The texts that stay together.
    package init(texts: [ArraySlice<Int32>], totals: [Int], clusters: [[Int]]) {
        self.texts = texts
        self.totals = totals
        clusterMembers = clusters.flatMap { $0 }
        clusterStarts = clusters.reduce(into: [0]) { $0.append($0[$0.count - 1] + $1.count) }
    }

    /// The Jensen–Shannon distances between `size` random texts and the others, for `count` fixed seeds.
    package func distances(drawing size: Int, count: Int, threads: Int) -> [Double] {
        let batches = (0..<count).blocks(of: Lanes.scalarCount)
        let rareWords = totals.indices.filter { totals[$0] < Self.rare }
        let commonWords = totals.indices.filter { totals[$0] >= Self.rare }
        return parallelMap(batches.count, threads: threads) { batch -> [Double] in
            var isDrawn = [Lanes](repeating: .zero, count: texts.count)
            for (lane, seed) in batches[batch].enumerated() { draw(size, seed: seed) { isDrawn[$0][lane] = 1 } }
            let counts = [Lanes](count: totals.count) { counts in
                counts.initialize(repeating: .zero)
                for (text, lanes) in isDrawn.enumerated() where lanes != .zero {
                    texts[text].withUnsafeBufferPointer { for word in $0 { counts[Int(word)] &+= lanes } }
                }
            }
            return counts.withUnsafeBytes { bytes in
                let counts = bytes.assumingMemoryBound(to: Int32.self)
                return (0..<batches[batch].count).map { lane in
                    distance(rareWords, commonWords) { Int(counts[$0 &* Lanes.scalarCount &+ lane]) }
                }
            }
        }.flatMap { $0 }
    }

    /// Most words are rare and have the same two counts as many others. Such words can be added up to one bin
    /// without changing the distance, which saves their logarithms.
    private func distance(_ rareWords: [Int], _ commonWords: [Int], drawn count: (_ word: Int) -> Int) -> Double {
        let rare = Self.rare
        let bins = [Int](count: rare * rare) { bins in
            bins.initialize(repeating: 0)
            for word in rareWords { bins[totals[word] &* rare &+ count(word)] &+= 1 }
        }
        let drawn = bins.indices.map { bins[$0] * ($0 % rare) } + commonWords.map(count)
        let rareOthers: [Int] = bins.indices.map { bins[$0] * ($0 / rare - $0 % rare) }
        let others = rareOthers + commonWords.map { totals[$0] - count($0) }
        return DistributionDistance.jensenShannon(drawn, others) ?? 0
    }

    private func draw(_ size: Int, seed: Int, _ body: (_ text: Int) -> Void) {
        var generator = SplitMix64(seed: UInt64(seed))
        var order = Array(0..<clusterStarts.count - 1)
        var index = 0
        var missing = size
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
