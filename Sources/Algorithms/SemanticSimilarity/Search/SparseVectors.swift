internal import CoreAlgorithms

/// The rows of a sparse matrix (CSR) with positive weights.
package struct SparseVectors: Sendable {
    package struct Entry: BitwiseCopyable, Sendable {
        package let index: Int32
        package var weight: Float
    }

    package let dimension: Int
    /// Each vector's, with the rarest dimensions first.
    package let entries: [Entry]
    let offsets: [Int]

    package func range(of vector: Int32) -> Range<Int> { offsets[Int(vector)]..<offsets[Int(vector) + 1] }

    /// The most similar targets of each query, the most similar first. The search is approximate if it is large.
    package func mostSimilar(
        to queries: [Int], among targets: [Int], count: Int, threads: Int
    ) -> [[(vector: Int, similarity: Float)]] {
        let found = neighbours(
            of: queries.map(Int32.init), among: targets.map(Int32.init), count: count, threads: threads)
        return queries.indices.map { found[$0].filter { $0.vector >= 0 }.map { (Int($0.vector), $0.similarity) } }
    }

    /// For each dimension, the number of the given vectors that have it.
    func frequencies(among vectors: [Int32]) -> [Int32] {
        var isChosen = [Bool](repeating: false, count: offsets.count - 1)
        for vector in vectors { isChosen[Int(vector)] = true }
        return Array(count: dimension) { frequencies in
            frequencies.initialize(repeating: 0)
            for vector in isChosen.indices where isChosen[vector] {
                withEntries(of: Int32(vector)) { for entry in $0 { frequencies[Int(entry.index)] &+= 1 } }
            }
        }
    }

    /// The inverted index of some vectors: for each dimension, the positions of those that have it.
    ///
    /// Each list is only as long as a query can read within its budget. That leaves out most of the index.
    private func postings(of vectors: [Int32], for queries: [Int32], budget: Int) -> SparseVectors {
        let lengths = frequencies(among: vectors)
        var starts = [Int](repeating: 0, count: dimension + 1)
        for query in queries {
            var remaining = budget
            for entry in range(of: query) {
                guard remaining > 0 else { break }
                let index = Int(entries[entry].index)
                let read = min(remaining, Int(lengths[index]))
                starts[index + 1] = max(starts[index + 1], read)
                remaining = remaining - read
            }
        }
        for index in 0..<dimension { starts[index + 1] += starts[index] }
        var room = [Int32].tabulating(dimension) { Int32(starts[$0 + 1] - starts[$0]) }
        let postings = [Entry](count: starts[dimension]) { postings in
            for (position, vector) in vectors.enumerated() {
                prefetch(vectors[min(position + 8, vectors.count - 1)])
                withEntries(of: vector) { entries in
                    for entry in entries where room[Int(entry.index)] > 0 {
                        let place = starts[Int(entry.index) + 1] - Int(room[Int(entry.index)])
                        postings[place] = Entry(index: Int32(position), weight: entry.weight)
                        room[Int(entry.index)] -= 1
                    }
                }
            }
        }
        return SparseVectors(dimension: vectors.count, entries: postings, offsets: starts)
    }
}

extension SparseVectors: VectorSpace {
    /// The number of postings that all queries share, and the least that each may read.
    private static let budget = (total: 3_000_000, perQuery: 600)
    private static let postingsPerCandidate = 50

    /// Each query reads the postings of its rarest dimensions, as far as its budget goes. The targets with the most
    /// weight in those are then compared in full.
    ///
    /// - Complexity: Linear in the entries of the queries and the targets.
    func neighbours(of queries: [Int32], among targets: [Int32], count: Int, threads: Int) -> Neighbours {
        guard !queries.isEmpty else { return Neighbours(queries: 0, count: count) }
        let budget = max(Self.budget.perQuery, Self.budget.total / queries.count)
        let postings = postings(of: targets, for: queries, budget: budget)
        let candidateCount = max(count + 1, min(budget / Self.postingsPerCandidate, 40))
        let blocks = queries.indices.blocks(threads: threads, maxSize: .max)
        let parts = parallelMap(blocks.count, threads: threads) { index in
            var found = Neighbours(queries: blocks[index].count, count: count)
            var scores = PartialScores(postings, budget: budget)
            var weights = ScatteredVector(dimension: dimension)
            for (position, query) in queries[blocks[index]].enumerated() {
                let own = entries[range(of: query)]
                weights.add(query, of: self)
                let candidates = scores.best(candidateCount, for: own)
                for candidate in candidates where candidate.vector >= 0 { prefetch(targets[Int(candidate.vector)]) }
                for candidate in candidates where candidate.vector >= 0 {
                    let target = targets[Int(candidate.vector)]
                    guard target != query else { continue }
                    let product = weights.product(with: target, of: self)
                    found.offer(Neighbour(vector: target, similarity: product), to: position)
                }
                weights.clear(query, of: self)
            }
            return found
        }
        return Neighbours(joining: parts, count: count)
    }
}

/// Adds up the products of one query at a time, over a limited number of postings.
private struct PartialScores {
    private let postings: SparseVectors
    private let budget: Int
    private var scores: [Float]
    private var touched: [Int32]

    init(_ postings: SparseVectors, budget: Int) {
        self.postings = postings
        self.budget = budget
        scores = Array(repeating: 0, count: postings.dimension)
        touched = Array(repeating: 0, count: postings.dimension + 1)
    }

    mutating func best(_ count: Int, for query: ArraySlice<SparseVectors.Entry>) -> ArraySlice<Neighbour> {
        for entry in query.prefix(16) { postings.prefetch(entry.index) }
        var best = Neighbours(queries: 1, count: count)
        scores.withUnsafeMutableBufferPointer { [postings, budget] scores in
            touched.withUnsafeMutableBufferPointer { touched in
                var floor = -Float.infinity
                for index in 0..<Self.accumulate(query, postings, budget: budget, scores, touched) {
                    let score = exchange(&scores[Int(touched[index])], with: 0)
                    guard score > floor else { continue }
                    best.offer(Neighbour(vector: touched[index], similarity: score), to: 0)
                    floor = best.floor(of: 0)
                }
            }
        }
        return best[0]
    }

    /// - Returns: The number of targets that got a score, which are listed in `touched`.
    private static func accumulate(
        _ query: ArraySlice<SparseVectors.Entry>, _ postings: SparseVectors, budget: Int,
        _ scores: UnsafeMutableBufferPointer<Float>, _ touched: UnsafeMutableBufferPointer<Int32>
    ) -> Int {
        postings.entries.withUnsafeBufferPointer { entries in
            var remaining = budget
            var count = 0
            for entry in query {
                guard remaining > 0 else { break }
                let range = postings.range(of: entry.index).prefix(remaining)
                for index in range {
                    let posting = entries[index]
                    let score = scores[Int(posting.index)]
                    touched[count] = posting.index
                    count &+= score.bitPattern == 0 ? 1 : 0
                    scores[Int(posting.index)] = score + posting.weight * entry.weight
                }
                remaining -= range.count
            }
            return count
        }
    }
}
