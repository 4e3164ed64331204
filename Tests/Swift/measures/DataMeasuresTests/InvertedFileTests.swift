import CoreAlgorithms
import QuorumCore
import Testing

@testable import SemanticSimilarity

@Suite struct InvertedFileTests {
    private let all = Array(Int32(0)..<6000)
    private let vectors: DenseVectors

    /// The second half of the vectors is a noisy copy of the first.
    init() {
        var generator = SplitMix64(seed: 5)
        let originals = (0..<3000 * 12).map { _ in Float.random(in: -1...1, using: &generator) }
        let copies = originals.map { $0 + Float.random(in: -0.2...0.2, using: &generator) }
        vectors = DenseVectors(originals + copies, dimension: 12)
    }

    /// With the smaller clusters, the centres have an index too, as those of millions of vectors do.
    @Test(arguments: [64, 8], [6000, 1000])
    func findsTheNearestWithAnyNumberOfThreads(clusterSize: Int, queryCount: Int) {
        let queries = Array(all.suffix(queryCount))
        func nearest(_ found: Neighbours) -> [Int32] { queries.indices.map { found[$0].first!.vector } }
        let results = [1, 3].map { threads in
            let index = InvertedFile(
                all, of: vectors, shape: .init(clusterSize: clusterSize, probes: 8), threads: threads)
            return nearest(index.neighbours(of: queries, count: 2, threads: threads))
        }
        let exact = nearest(vectors.compareAll(queries, with: all, of: nil, count: 1, threads: 1))
        #expect(results[0] == results[1])
        #expect(zip(results[0], exact).count(where: { $0 == $1 }) >= queryCount * 98 / 100)
    }
}
