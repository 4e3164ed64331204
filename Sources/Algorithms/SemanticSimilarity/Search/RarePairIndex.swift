internal import CByteScans
internal import CoreAlgorithms

/// Lists, for each query, the targets that have two of its `KeyDimensions` among their own.
///
/// In a large collection even a rare word is in many texts, but two rare words seldom meet by chance. So the lists stay
/// short as the collection grows, and similar texts are on them. Where a pair is common all the same, the targets must
/// also share the dimension that follows it, and so on.
///
/// - Complexity: Linear in the entries of the queries and the targets.
struct RarePairIndex: Sendable {
    /// A pair that more targets have is common.
    private static let maxGroupSize: Int32 = 32
    private static let minRarePairs = 3

    /// The positions of the queries with hardly any pair that is not common. The index says little about those.
    let uncoveredQueries: [Int]

    private let vectors: SparseVectors
    private let queries: [Int32]
    private let targets: [Int32]
    /// For each pair of dimensions, the number of its targets and then their positions.
    private let groups: [Int32]
    /// For each query, where its pairs start in `groups`.
    private let links: Buckets

    /// - Parameter queries: The same as the targets, or none of them.
    init(_ vectors: SparseVectors, queries: [Int32], targets: [Int32]) {
        (self.vectors, self.queries, self.targets) = (vectors, queries, targets)
        let keys = KeyDimensions(of: vectors, queries: queries, targets: targets)
        var grouping = Grouping(keys, dimension: vectors.dimension, queries: queries.count, targets: targets.count)
        let places = keys.places(dimension: vectors.dimension)
        for first in 0..<vectors.dimension where places.range(of: first).count > 1 {
            grouping.addPairs(startingAt: places.range(of: first), of: places.values)
        }
        groups = grouping.groups
        links = Buckets(count: queries.count) { add in for link in grouping.links { add(Int(link.query), link.group) } }
        uncoveredQueries = queries.indices.filter { query in
            let count = Int(keys.counts[keys.firstQuery + query])
            return count * (count - 1) / 2 - Int(grouping.commonPairs[query]) < Self.minRarePairs
        }
    }

    /// Compares each query with the `count` targets that share the most pairs with it.
    func neighbours(count: Int, threads: Int) -> Neighbours {
        let blocks = queries.indices.blocks(threads: threads, maxSize: .max)
        let parts = parallelMap(blocks.count, threads: threads) { index in
            var found = Neighbours(queries: blocks[index].count, count: count)
            var sharedPairs = [UInt8](repeating: 0, count: targets.count)
            var weights = ScatteredVector(dimension: vectors.dimension)
            var best: [Int32] = []
            var candidates: [(query: Int, target: Int32)] = []
            // Listing the candidates of many queries first lets their vectors be loaded ahead.
            for batch in blocks[index].blocks(of: 256) {
                candidates.removeAll(keepingCapacity: true)
                for query in batch {
                    prefetchGroups(of: min(query + 2, queries.count - 1))
                    findCandidates(of: query, count: count, &sharedPairs, into: &best)
                    for target in best { candidates.append((query, targets[Int(target)])) }
                }
                compare(candidates, &weights) { found.offer($1, to: $0 - blocks[index].lowerBound) }
            }
            return found
        }
        return Neighbours(joining: parts, count: count)
    }

    private func compare(
        _ candidates: [(query: Int, target: Int32)], _ weights: inout ScatteredVector,
        _ body: (_ query: Int, Neighbour) -> Void
    ) {
        // Reading where the vectors are in a loop of its own overlaps those cache misses too.
        let ranges = candidates.map { vectors.range(of: $0.target) }
        for (index, (query, target)) in candidates.enumerated() {
            let ahead = min(index + 6, candidates.count - 1)
            vectors.prefetch(ranges[ahead])
            if ahead > 0, candidates[ahead].query != candidates[ahead - 1].query {
                vectors.prefetch(queries[candidates[ahead].query])
            }
            if index == 0 || candidates[index - 1].query != query { weights.add(queries[query], of: vectors) }
            body(query, Neighbour(vector: target, similarity: weights.product(with: target, of: vectors)))
            if index + 1 == candidates.count || candidates[index + 1].query != query {
                weights.clear(queries[query], of: vectors)
            }
        }
    }

    private func prefetchGroups(of query: Int) {
        groups.withUnsafeBufferPointer { groups in
            for link in links.range(of: query) { prefetch_cache_line(groups.baseAddress! + links.values[link]) }
        }
    }

    /// Finds the positions of the targets that share the most pairs with a query.
    ///
    /// - Parameter sharedPairs: Zero for each target, before and after.
    private func findCandidates(of query: Int, count: Int, _ sharedPairs: inout [UInt8], into best: inout [Int32]) {
        best.removeAll(keepingCapacity: true)
        guard !links.range(of: query).isEmpty else { return }
        let own = queries[query] == targets[min(query, targets.count - 1)] ? query : -1
        sharedPairs.withUnsafeMutableBufferPointer { sharedPairs in
            // Two shared dimensions make one pair, and any more make several.
            forEachTarget(of: query) { target in
                sharedPairs[Int(target)] &+= 1
                if sharedPairs[Int(target)] == 2, target != own { best.append(target) }
                return true
            }
            if best.count > count {
                best.sort { (sharedPairs[Int($1)], $0) < (sharedPairs[Int($0)], $1) }
                best.removeLast(best.count - count)
            }
            forEachTarget(of: query) { target in
                guard best.count < count else { return false }
                if sharedPairs[Int(target)] == 1, target != own { best.append(target) }
                return true
            }
            forEachTarget(of: query) { target in
                sharedPairs[Int(target)] = 0
                return true
            }
        }
    }

    /// Visits the targets of each of a query's pairs, until `body` returns false.
    @inline(__always)
    private func forEachTarget(of query: Int, _ body: (_ position: Int32) -> Bool) {
        groups.withUnsafeBufferPointer { groups in
            for link in links.range(of: query) {
                let start = links.values[link]
                for index in start + 1..<start + 1 + Int(groups[start]) where !body(groups[index]) { return }
            }
        }
    }
}

extension RarePairIndex {
    /// Groups the members by their pairs, for one first dimension at a time.
    private struct Grouping {
        private(set) var groups: [Int32] = []
        private(set) var links: [(query: Int32, group: Int)] = []
        /// The number of each query's pairs that stay common with all dimensions that follow them.
        private(set) var commonPairs: [UInt8]

        private let sequence: [Int32]
        private let firstQuery: Int32
        private let targetCount: Int32
        /// By dimension: the number of targets whose key ends with it, and the key's start in `groups` or else -1.
        private var sizes: [Int32]
        private var starts: [Int]
        private var pairs: [Ending] = []

        /// The last dimension of one of a member's keys, and where in `sequence` it is.
        private typealias Ending = (dimension: Int32, member: Int32, place: Int)

        init(_ keys: KeyDimensions, dimension: Int, queries: Int, targets: Int) {
            (sequence, firstQuery, targetCount) = (keys.sequence, Int32(keys.firstQuery), Int32(targets))
            commonPairs = Array(repeating: 0, count: queries)
            (sizes, starts) = (Array(repeating: 0, count: dimension), Array(repeating: -1, count: dimension))
        }

        /// - Parameter range: Those of `places` that have one dimension.
        mutating func addPairs(startingAt range: Range<Int>, of places: [Int]) {
            var pairs = exchange(&self.pairs, with: [])
            pairs.removeAll(keepingCapacity: true)
            sequence.withUnsafeBufferPointer { sequence in
                for index in range {
                    prefetch_cache_line(sequence.baseAddress! + places[min(index + 16, places.count - 1)])
                    var end = places[index] + 1
                    while sequence[end] >= 0 { end += 1 }
                    for place in places[index] + 1..<end { pairs.append((sequence[place], ~sequence[end], place)) }
                }
            }
            add(pairs)
            self.pairs = pairs
        }

        /// Groups keys that differ only in their last dimension. A common key grows by its member's next dimension.
        private mutating func add(_ keys: [Ending]) {
            for key in keys { sizes[Int(key.dimension)] &+= key.member < targetCount ? 1 : 0 }
            // In a self-join, the query is one of the targets.
            let minSize: Int32 = firstQuery == 0 ? 2 : 1
            let groupsBefore = groups.count
            var common: [Ending] = []
            for key in keys where sizes[Int(key.dimension)] >= minSize {
                if sizes[Int(key.dimension)] > RarePairIndex.maxGroupSize {
                    common.append(key)
                } else if key.member >= firstQuery {
                    links.append((key.member - firstQuery, startOfGroup(endingWith: Int(key.dimension))))
                }
            }
            if groups.count > groupsBefore {
                for key in keys where key.member < targetCount && starts[Int(key.dimension)] >= 0 {
                    let start = starts[Int(key.dimension)]
                    groups[start] += 1
                    groups[start + Int(groups[start])] = key.member
                }
            }
            for key in keys { (sizes[Int(key.dimension)], starts[Int(key.dimension)]) = (0, -1) }
            if !common.isEmpty { extend(common) }
        }

        private mutating func startOfGroup(endingWith dimension: Int) -> Int {
            if starts[dimension] < 0 {
                starts[dimension] = groups.count
                groups += repeatElement(0, count: 1 + Int(sizes[dimension]))
            }
            return starts[dimension]
        }

        private mutating func extend(_ keys: consuming [Ending]) {
            var sorted = consume keys
            RadixSort.sort(&sorted) { UInt64($0.dimension) }
            var longer: [Ending] = []
            for (index, key) in sorted.enumerated() {
                if sequence[key.place + 1] >= 0 {
                    longer.append((sequence[key.place + 1], key.member, key.place + 1))
                } else if key.member >= firstQuery {
                    commonPairs[Int(key.member - firstQuery)] += 1
                }
                guard index + 1 == sorted.count || sorted[index + 1].dimension != key.dimension else { continue }
                add(longer)
                longer.removeAll(keepingCapacity: true)
            }
        }
    }
}
