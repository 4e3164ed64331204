internal import CMinHash
internal import CoreAlgorithms

/// Finds candidate pairs by locality-sensitive hashing (Indyk and Motwani 1998): sketches that share a MinHash band.
///
/// A sketch is one text's MinHash summary, and a bucket is the set of sketches with the same hash in one band.
struct BandIndex {
    /// Larger buckets are not compared pairwise.
    static let maxBucketSize = 64
    private static let bandsInMemory = 8

    /// The sorted candidate pairs, each packed with the lower sketch index in the high 32 bits.
    private(set) var pairs: [UInt64] = []
    /// The members of each bucket that exceeds `maxBucketSize`.
    private(set) var oversizedBuckets: [[Int32]] = []

    /// - Parameter members: The indices of the sketches to compare.
    init(_ sketches: Sketches, members: [Int32], threads: Int) {
        // Reading the sketches takes most of the time, so each thread reads several bands at once.
        let groups = (0..<Sketcher.bands).blocks(of: max(1, Self.bandsInMemory / threads))
        let candidatesByBand = parallelMap(groups.count, threads: threads) { group in
            let bands = groups[group]
            let keys = [UInt64](count: bands.count * members.count) { keys in
                for (index, sketch) in members.enumerated() {
                    for band in bands {
                        keys[(band &- bands.lowerBound) &* members.count &+ index] =
                            sketches.bucketKey(of: Int(sketch), band: band)
                    }
                }
            }
            return (0..<bands.count).map { band in
                keys.withUnsafeBufferPointer { keys in
                    let own = keys[band * members.count..<(band + 1) * members.count]
                    return Self.candidates(sketches, members: members, keys: .init(rebasing: own))
                }
            }
        }.joined()
        pairs.reserveCapacity(candidatesByBand.reduce(0) { $0 + $1.pairs.count })
        for entry in candidatesByBand {
            pairs += entry.pairs
            oversizedBuckets += entry.oversizedBuckets
        }
        pairs.sortUnique()
    }

    /// - Parameter keys: The bucket of each member in one band.
    private static func candidates(
        _ sketches: Sketches, members: [Int32], keys: UnsafeBufferPointer<UInt64>
    ) -> (pairs: [UInt64], oversizedBuckets: [[Int32]]) {
        var entries = keys.possiblyRepeatedIndices.map { (key: keys[Int($0)], sketch: members[Int($0)]) }
        RadixSort.sort(&entries) { $0.key }
        var pairs: [UInt64] = []
        var oversizedBuckets: [[Int32]] = []
        func key(_ entry: (key: UInt64, sketch: Int32)) -> UInt64 { entry.key }
        entries.forEachRun(by: key) { run in
            guard run.count <= maxBucketSize else { return oversizedBuckets.append(run.map(\.sketch).sorted()) }
            run.forEachPair { first, second in
                let a = min(first.sketch, second.sketch)
                let b = max(first.sketch, second.sketch)
                if isPlausible(sketches, Int(a), Int(b)) { pairs.append(CodePair.pack(a, b)) }
            }
        }
        return (pairs, oversizedBuckets)
    }

    /// Whether the signatures agree closely enough for a Jaccard similarity of 0.8 to be possible.
    static func isPlausible(_ sketches: Sketches, _ a: Int, _ b: Int) -> Bool {
        guard sketches.kinds[a] == sketches.kinds[b] else { return false }
        return sketches.bytes.withUnsafeBufferPointer { bytes in
            let first = bytes.baseAddress!
            return minhash_equal_bytes(first + a * Sketcher.length, first + b * Sketcher.length)
                >= Sketcher.minEqualBytes
        }
    }
}
