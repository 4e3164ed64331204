import QuorumCore
import Testing

@testable import Consensus

@Suite struct SpanPairsTests {
    @Test(arguments: [0.1, 0.5, 0.8, 1]) func pairsAreThoseOfSortingAllOverlaps(overlap: Double) {
        var generator = SplitMix64(seed: 3)
        func spans() -> [LabeledSpan] {
            (0..<Int.random(in: 0...25, using: &generator)).map { _ in
                let start = Int.random(in: 0..<15, using: &generator)
                let end = start + Int.random(in: 1...10, using: &generator)
                return LabeledSpan(start: start, end: end, label: Bool.random(using: &generator) ? "a" : "b")
            }
        }
        for _ in 0..<100 {
            let (first, second) = (spans(), spans())
            let pairs = first.indices.flatMap { a in second.indices.map { (-first[a].overlap(with: second[$0]), $0, a) }
            }
            var expected: [Int: Int] = [:]
            for (share, b, a) in pairs.sorted(by: <) where -share >= overlap {
                if expected[a] == nil, !expected.values.contains(b) { expected[a] = b }
            }
            #expect(SpanPairs.closest(first, second, overlap: overlap) == expected)
        }
    }
}
