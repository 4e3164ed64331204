internal import CMinHash
internal import CoreAlgorithms

/// Finds candidate pairs by locality-sensitive hashing (Indyk and Motwani 1998): sketches that share a MinHash band.
///
/// A sketch is one text's MinHash summary, and a bucket is the set of sketches with the same hash in one band.
struct BandIndex {
    /// Larger buckets are not compared pairwise.
    static let maxBucketSize = 64

    /// The sorted candidate pairs, each packed with the lower sketch index in the high 32 bits.
    private(set) var pairs: [UInt64] = []
    /// The members of each bucket that exceeds `maxBucketSize`.
    private(set) var oversizedBuckets: [[Int32]] = []

    /// - Parameter members: The indices of the sketches to compare.
    init(_ sketches: Sketches, members: [Int32], threads: Int) {
        let candidatesByBand = parallelMap(Sketcher.bands, threads: threads) { band in
            Self.candidates(sketches, members: members, band: band)
        }
        pairs.reserveCapacity(candidatesByBand.reduce(0) { $0 + $1.pairs.count })
        for entry in candidatesByBand {
            pairs += entry.pairs
            oversizedBuckets += entry.oversizedBuckets
        }
        pairs.sortUnique()
    }

    private static func candidates(
        _ sketches: Sketches, members: [Int32], band: Int
    ) -> (pairs: [UInt64], oversizedBuckets: [[Int32]]) {
        // Each entry has half of a bucket's key above its sketch, so sorting forms the buckets.
        var entries = members.map { sketches.bucketKey(of: Int($0), band: band) & ~0xFFFF_FFFF | UInt64($0) }
            .possiblyRepeated { UInt32($0 >> 32) }
        RadixSort.sort(&entries)
        var pairs: [UInt64] = []
        var oversizedBuckets: [[Int32]] = []
        func key(_ sketch: Int32) -> UInt64 { sketches.bucketKey(of: Int(sketch), band: band) }
        func hash(_ entry: UInt64) -> UInt64 { entry >> 32 }
        entries.forEachRun(by: hash) { run in
            guard run.count > 1 else { return }
            // The rest of the key separates sketches that share that half by chance.
            let sorted = run.map { Int32(truncatingIfNeeded: $0) }.sorted { (key($0), $0) < (key($1), $1) }
            sorted.forEachRun(by: key) { bucket in
                guard bucket.count <= maxBucketSize else { return oversizedBuckets.append(Array(bucket)) }
                bucket.forEachPair { a, b in
                    if isPlausible(sketches, Int(a), Int(b)) { pairs.append(CodePair.pack(a, b)) }
                }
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
