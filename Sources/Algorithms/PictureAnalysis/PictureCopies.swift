internal import CoreAlgorithms

/// Groups the pictures that are resized, recompressed, mirrored, turned or slightly cropped copies of each other.
///
/// Hashes propose pairs, and pixels confirm them. The control for chance is a picture's *rival*, its twelfth nearest
/// neighbour: it shows how alike different pictures of this kind are.
package struct PictureCopies {
    /// For each picture, a number that it shares with its copies.
    package let groups: [Int32]
    /// For each picture, whether it has a rival. Some copies of such pictures cannot be told from chance.
    package let hasLookAlikes: [Bool]

    private static let rivalRank = 12
    /// A rival differs in fewer bits than this. Among 300 photographs, the twelfth nearest differs in about 46.
    private static let rivalLimit = 34
    private static let batchSize = 32

    /// - Parameter picture: Decodes a picture again, so that only hashes need to stay in memory.
    package init(_ hashes: [PictureHash], threads: Int, picture: @Sendable (Int) -> Picture?) {
        let index = HashIndex(hashes.map(\.whole), threads: threads)
        let neighbours = parallelMap(hashes.count, threads: threads) {
            index.neighbours(of: hashes[$0], at: $0, count: Self.rivalRank, below: Self.rivalLimit)
        }
        let rivals = neighbours.map { $0.count == Self.rivalRank ? $0.last : nil }
        let candidates = hashes.indices.flatMap { original in
            neighbours[original].map { copy in
                Candidate(
                    original: original, copy: copy, rival: rivals[original], copysRival: rivals[copy.index],
                    isPlain: hashes[original].isPlain || hashes[copy.index].isPlain)
            }.filter(\.standsOut)
        }.sorted { $0.copy.distance < $1.copy.distance }

        var sets = UnionFind(count: hashes.count)
        for start in stride(from: 0, to: candidates.count, by: Self.batchSize) {
            let open = candidates[start...].prefix(Self.batchSize).filter {
                sets.find(Int32($0.original)) != sets.find(Int32($0.copy.index))
            }
            let confirmed = parallelMap(open.count, threads: threads) { open[$0].isConfirmed(by: picture) }
            for (pair, isCopy) in zip(open, confirmed) where isCopy {
                sets.union(Int32(pair.original), Int32(pair.copy.index))
            }
        }
        groups = hashes.indices.map { sets.find(Int32($0)) }
        hasLookAlikes = rivals.map { $0 != nil }
    }
}

private struct Candidate {
    /// The limits of `PixelDifference`. JPEG of quality 50 stays within the loose ones even at 32 × 32 pixels.
    private static let loose: (typical: Float, largest: Float) = (0.2, 1.1)
    private static let strict: (largest: Float, colour: Float) = (0.45, 16)
    /// How many times more than a copy the rival must differ.
    private static let margin: (bits: Int, pixels: Float) = (2, 4)
    /// Detailed pictures are not this near by chance, so their rival is just one more copy.
    private static let maxEvidentDistance = 8

    let original: Int
    let copy: HashIndex.Neighbour
    let rival: HashIndex.Neighbour?
    let copysRival: HashIndex.Neighbour?
    let isPlain: Bool

    var standsOut: Bool {
        let chance = min(rival?.distance ?? .max, copysRival?.distance ?? .max)
        return isEvident || copy.distance <= PictureHash.maxDistance && Self.margin.bits * copy.distance < chance
    }

    private var isEvident: Bool { !isPlain && copy.distance <= Self.maxEvidentDistance }

    func isConfirmed(by picture: (Int) -> Picture?) -> Bool {
        guard let original = picture(original) else { return false }
        func difference(to other: HashIndex.Neighbour) -> PixelDifference? {
            picture(other.index).map { PixelDifference(original, $0, view: other.view) }
        }
        guard let found = difference(to: copy), found.typical <= Self.loose.typical else { return false }
        if !isPlain, rival == nil, copysRival == nil { return found.largest <= Self.loose.largest }
        guard found.largest <= Self.strict.largest, found.colour <= Self.strict.colour else { return false }
        guard !isEvident, let chance = rival.flatMap(difference) else { return true }
        return Self.margin.pixels * found.largest < chance.largest
    }
}
