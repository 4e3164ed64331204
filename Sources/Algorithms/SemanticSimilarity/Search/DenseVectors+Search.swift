internal import CMatrix
internal import CoreAlgorithms

extension DenseVectors: VectorSpace {
    /// Up to this many targets, or queries, every pair is compared.
    private static let exactLimits = (targets: 50_000, queries: 5000)
    /// The number of nearest clusters in which a query is looked for.
    private static let probes = 64
    private static let (trainingVectorsPerCluster, trainingRounds) = (32, 4)

    static func isExact(queries: Int, targets: Int) -> Bool {
        targets <= exactLimits.targets || queries <= exactLimits.queries
    }

    /// Beyond the limits, this searches an inverted file (IVF): the targets are clustered, and each query is compared
    /// with the members of its nearest clusters.
    ///
    /// - Complexity: O((*q* + *t*) √*t*) comparisons for *q* queries and *t* targets.
    func neighbours(of queries: [Int32], among targets: [Int32], count: Int, threads: Int) -> Neighbours {
        guard !Self.isExact(queries: queries.count, targets: targets.count) else {
            return compareAll(queries, with: targets, of: nil, count: count, threads: threads)
        }
        let centres = centres(of: targets, count: 2 * Int(Double(targets.count).squareRoot()), threads: threads)
        let clusters = members(of: centres, among: targets, nearest: 1, threads: threads).map { $0.map { targets[$0] } }
        let blocks = queries.indices.blocks(threads: threads, maxSize: 1 << 16)
        let parts = parallelMap(blocks.count, threads: threads) { index in
            let block = Array(queries[blocks[index]])
            var found = Neighbours(queries: block.count, count: count)
            let visitors = members(of: centres, among: block, nearest: Self.probes, threads: 1)
            for (cluster, positions) in zip(clusters, visitors) where !positions.isEmpty {
                compare(block, at: positions, with: cluster, of: nil, into: &found)
            }
            return found
        }
        return Neighbours(joining: parts, count: count)
    }

    /// Spherical k-means on the first of the vectors, which are in random order.
    private func centres(of vectors: [Int32], count: Int, threads: Int) -> DenseVectors {
        let sample = Array(vectors.prefix(count * Self.trainingVectorsPerCluster))
        var centres = DenseVectors(sample.prefix(count).flatMap { self[Int($0)] }, dimension: dimension)
        for _ in 0..<Self.trainingRounds {
            let clusters = members(of: centres, among: sample, nearest: 1, threads: threads).filter { !$0.isEmpty }
            centres = DenseVectors(clusters.flatMap { sum(of: $0.lazy.map { sample[$0] }) }, dimension: dimension)
        }
        return centres
    }

    /// For each centre, the positions of the vectors that have it among their nearest.
    private func members(of centres: DenseVectors, among vectors: [Int32], nearest: Int, threads: Int) -> [[Int]] {
        let found = compareAll(
            vectors, with: Array(0..<Int32(centres.count)), of: centres, count: min(nearest, centres.count),
            threads: threads)
        var members = [[Int]](repeating: [], count: centres.count)
        for position in vectors.indices {
            for centre in found[position] { members[Int(centre.vector)].append(position) }
        }
        return members
    }

    private func compareAll(
        _ queries: [Int32], with targets: [Int32], of other: DenseVectors?, count: Int, threads: Int
    ) -> Neighbours {
        let blocks = queries.indices.blocks(threads: threads, maxSize: 1 << 12)
        let parts = parallelMap(blocks.count, threads: threads) { index in
            let block = Array(queries[blocks[index]])
            var found = Neighbours(queries: block.count, count: count)
            compare(block, at: Array(block.indices), with: targets, of: other, into: &found)
            return found
        }
        return Neighbours(joining: parts, count: count)
    }

    /// Multiplies some of the queries with the targets, in tiles that stay in the processor's cache.
    ///
    /// - Parameter other: The vectors that the targets refer to, if not these.
    private func compare(
        _ queries: [Int32], at positions: [Int], with targets: [Int32], of other: DenseVectors?,
        into found: inout Neighbours
    ) {
        let (height, width, panel) = (48, 1024 + Int(MATRIX_PANEL), Int(MATRIX_PANEL))
        let zeros = [Float](repeating: 0, count: width)
        var products = [Float](repeating: 0, count: height * width)
        var input: [Float] = []
        for columns in targets.indices.blocks(of: width) {
            let weights = (other ?? self).panels(of: targets[columns])
            for rows in positions.indices.blocks(of: height) {
                input.removeAll(keepingCapacity: true)
                for position in positions[rows] { input += self[Int(queries[position])] }
                matrix_product(
                    input, dimension, rows.count, weights, panel * dimension, zeros, dimension,
                    weights.count / (panel * dimension), 0, &products, width)
                for (row, position) in positions[rows].enumerated() {
                    var floor = found.floor(of: position)
                    for column in 0..<columns.count where products[row * width + column] > floor {
                        let target = targets[columns.lowerBound + column]
                        guard other != nil || target != queries[position] else { continue }
                        found.offer(Neighbour(vector: target, similarity: products[row * width + column]), to: position)
                        floor = found.floor(of: position)
                    }
                }
            }
        }
    }

    /// The vectors as the weights of `matrix_product`.
    private func panels(of vectors: ArraySlice<Int32>) -> [Float] {
        let panel = Int(MATRIX_PANEL)
        var weights = [Float](repeating: 0, count: (vectors.count + panel - 1) / panel * panel * dimension)
        for (column, vector) in vectors.enumerated() {
            let (source, start) = (Int(vector) * dimension, column / panel * panel * dimension + column % panel)
            for index in 0..<dimension { weights[start + index * panel] = values[source + index] }
        }
        return weights
    }
}
