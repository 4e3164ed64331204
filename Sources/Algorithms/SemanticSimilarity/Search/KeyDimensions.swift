internal import CoreAlgorithms

/// A few rare dimensions of each vector, among those that a query shares with a target.
///
/// All vectors choose by one random order, so similar ones choose alike. A dimension's chance to come early follows its
/// weight in a cosine. Taking the very rarest would fail, because those of a paraphrase are often its new words.
/// Dimensions are numbered by that order here.
///
/// The vectors are numbered as *members*: the targets first, and then the queries unless they are the same.
struct KeyDimensions {
    /// A longer text gets more, because its paraphrases keep fewer of its words.
    private static func count(forEntries entries: Int) -> Int { min(max(minCount, 4 + entries / 6), 16) }
    private static let minCount = 6
    /// Dimensions that more of the targets have, such as the words of a template, only fill up to `minCount`.
    private static let maxShare = 0.05

    let firstQuery: Int
    /// Member by member: its dimensions, and then the bitwise complement of its number.
    private(set) var sequence: [Int32] = []
    private(set) var counts: [UInt8] = []

    init(of vectors: SparseVectors, queries: [Int32], targets: [Int32]) {
        let isSelfJoin = queries == targets
        firstQuery = isSelfJoin ? 0 : targets.count
        let members = isSelfJoin ? targets : targets + queries
        let inTargets = vectors.frequencies(among: targets)
        let inQueries = isSelfJoin ? inTargets.map { $0 - 1 } : vectors.frequencies(among: queries)
        let maxFrequency = Int32(Self.maxShare * Double(targets.count))
        let shared = inTargets.indices.filter { inTargets[$0] > 0 && inQueries[$0] > 0 }
        let rareCount = shared.count { inTargets[$0] <= maxFrequency }
        let ranks = Self.ranks(of: shared, frequencies: inTargets, among: targets.count, maxFrequency: maxFrequency)
        let rangeOfMember = members.map(vectors.range)
        sequence.reserveLargeCapacity(rangeOfMember.reduce(0) { $0 + Self.count(forEntries: $1.count) + 1 })
        var own: [Int32] = []
        var sorted = [SparseVectors.Entry](
            repeating: .init(index: 0, weight: 0), count: rangeOfMember.lazy.map(\.count).max() ?? 0)
        for (member, range) in rangeOfMember.enumerated() {
            vectors.prefetch(rangeOfMember[min(member + 8, members.count - 1)])
            own.removeAll(keepingCapacity: true)
            for entry in range {
                let rank = ranks[Int(vectors.entries[entry].index)]
                if rank >= 0 { own.append(rank) }
            }
            let sharedCount = sorted.withUnsafeMutableBufferPointer { SparseVectors.tally(&own, into: $0) }
            var count = min(sharedCount, Self.count(forEntries: range.count))
            while count > Self.minCount, sorted[count - 1].index >= rareCount { count -= 1 }
            for index in 0..<count { sequence.append(sorted[index].index) }
            sequence.append(~Int32(member))
            counts.append(UInt8(count))
        }
    }

    /// The place of each dimension in the order of choice, or -1 if it is not shared.
    private static func ranks(of shared: [Int], frequencies: [Int32], among count: Int, maxFrequency: Int32) -> [Int32]
    {
        let priorities = shared.map { dimension in
            let random = Double(ByteHash.hash(word: UInt64(dimension), seed: 1))
            let rarity = Double(SparseVectors.rarity(ofTermIn: Int(frequencies[dimension]), of: count))
            let priority = SortKey.of(random / (rarity * rarity)) >> 1
            return frequencies[dimension] > maxFrequency ? priority | 1 << 63 : priority
        }
        var ranks = [Int32](repeating: -1, count: frequencies.count)
        for (rank, index) in RadixSort.sortedIndices(priorities).enumerated() {
            ranks[shared[Int(index)]] = Int32(rank)
        }
        return ranks
    }

    /// For each dimension, the indices in `sequence` at which a pair starts with it.
    func places(dimension: Int) -> Buckets {
        Buckets(count: dimension) { add in
            for place in sequence.indices.dropLast() where sequence[place] | sequence[place + 1] >= 0 {
                add(Int(sequence[place]), place)
            }
        }
    }
}
