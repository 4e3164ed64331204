internal import CoreAlgorithms

/// An index for approximate search (IVF). The targets are clustered, and a query is compared with the members of its
/// nearest clusters.
///
/// Clusters have the same mean size however many targets there are, and many centres get an index of their own. So a
/// query costs O(log *n*) comparisons. No result depends on the number of threads.
final class InvertedFile: Sendable {
    struct Shape {
        var clusterSize = 256
        /// The number of clusters that a query visits.
        var probes = 32
    }

    private let vectors: DenseVectors
    private let targets: [Int32]
    private let centres: Centres
    private let clusters: [[Int32]]
    /// The nearest centres of each target, which a search for the targets themselves uses again.
    private let routes: Neighbours

    /// - Parameter targets: In random order, because the first ones train the clusters.
    init(_ targets: [Int32], of vectors: DenseVectors, shape: Shape = Shape(), threads: Int) {
        (self.vectors, self.targets) = (vectors, targets)
        centres = Centres.trained(on: targets, of: vectors, shape: shape, threads: threads)
        routes = centres.nearest(to: targets, of: vectors, count: shape.probes, threads: threads)
        clusters = centres.members(among: targets, routes: routes)
    }

    /// - Parameter other: The vectors that the queries refer to, if not those of the index.
    func neighbours(of queries: [Int32], in other: DenseVectors? = nil, count: Int, threads: Int) -> Neighbours {
        let source = other ?? vectors
        let routes =
            other == nil && queries == targets
            ? routes : centres.nearest(to: queries, of: source, count: routes.count, threads: threads)
        // Every block lays out each cluster for multiplying, which pays only if many of its queries visit the cluster.
        let blocks = queries.indices.blocks(threads: threads, maxSize: max(1 << 16, targets.count / 8))
        let parts = parallelMap(blocks.count, threads: threads) { [self] index in
            var visitors = [[Int]](repeating: [], count: clusters.count)
            for (position, query) in blocks[index].enumerated() {
                for centre in routes[query] where centre.vector >= 0 { visitors[Int(centre.vector)].append(position) }
            }
            let block = Array(queries[blocks[index]])
            var found = Neighbours(queries: block.count, count: count)
            for (cluster, positions) in zip(clusters, visitors) where !positions.isEmpty {
                source.compare(block, at: positions, with: cluster, of: other == nil ? nil : vectors, into: &found)
            }
            return found
        }
        return Neighbours(joining: parts, count: count)
    }
}

/// The centres of the clusters.
private struct Centres: Sendable {
    private static let (trainingVectorsPerCluster, trainingRounds) = (32, 4)

    private let vectors: DenseVectors
    /// Nil if an index would compare a query with all centres anyway.
    private let index: InvertedFile?

    private init(_ values: [Float], dimension: Int, shape: InvertedFile.Shape, threads: Int) {
        vectors = DenseVectors(values, dimension: dimension)
        index =
            vectors.count > shape.clusterSize * shape.probes
            ? InvertedFile(Array(0..<Int32(vectors.count)), of: vectors, shape: shape, threads: threads) : nil
    }

    /// Spherical k-means on the first of the targets.
    static func trained(on targets: [Int32], of vectors: DenseVectors, shape: InvertedFile.Shape, threads: Int) -> Self
    {
        func centres(of clusters: [[Int32]]) -> Centres {
            let sums = clusters.filter { !$0.isEmpty }.flatMap { vectors.sum(of: $0) }
            return Centres(sums, dimension: vectors.dimension, shape: shape, threads: threads)
        }
        let count = targets.count / shape.clusterSize + 1
        let sample = Array(targets.prefix(count * trainingVectorsPerCluster))
        var current = centres(of: sample.prefix(count).map { [$0] })
        for _ in 0..<trainingRounds {
            let routes = current.nearest(to: sample, of: vectors, count: 1, threads: threads)
            current = centres(of: current.members(among: sample, routes: routes))
        }
        return current
    }

    func nearest(to queries: [Int32], of source: DenseVectors, count: Int, threads: Int) -> Neighbours {
        if let index { return index.neighbours(of: queries, in: source, count: count, threads: threads) }
        let all = Array(0..<Int32(vectors.count))
        return source.compareAll(queries, with: all, of: vectors, count: count, threads: threads)
    }

    /// For each centre, the targets that are nearest to it.
    func members(among targets: [Int32], routes: Neighbours) -> [[Int32]] {
        var members = [[Int32]](repeating: [], count: vectors.count)
        // An index finds no centre if all the clusters that it visits are empty.
        for (position, target) in targets.enumerated() {
            members[max(0, Int(routes[position].first!.vector))].append(target)
        }
        return members
    }
}
