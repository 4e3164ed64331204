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
    /// For each picture, whether the limit on comparisons has cut its look-up short.
    package let isCutShort: [Bool]

    private static let rivalRank = 12
    /// A rival differs in fewer bits than this. Among 300 photographs, the twelfth nearest differs in about 46.
    private static let rivalLimit = 34
    private static let batchSize = 32

    /// - Parameters:
    ///   - maxComparisons: The most comparisons of hashes. Above it, the costliest look-ups are cut short.
    ///   - picture: Decodes a picture again, so that only hashes need to stay in memory.
    package init(_ hashes: [PictureHash], maxComparisons: Int, threads: Int, picture: @Sendable (Int) -> Picture?) {
        let index = HashIndex(hashes.map(\.whole), threads: threads)
        let costs = parallelMap(hashes.count, threads: threads) { index.cost(of: hashes[$0]) }
        let allowance = fairShare(of: maxComparisons, among: costs)
        var sets = UnionFind(count: hashes.count)
        var groups = Array(0..<Int32(hashes.count))
        var neighbours = [[HashIndex.Neighbour]](repeating: [], count: hashes.count)
        var pending = Array(hashes.indices)
        while !pending.isEmpty {
            let found = parallelMap(pending.count, threads: threads) { [pending, groups] in
                index.neighbours(
                    of: hashes[pending[$0]], outside: groups[pending[$0]], groups: groups, count: Self.rivalRank,
                    below: Self.rivalLimit, maxComparisons: allowance)
            }
            for (original, nearest) in zip(pending, found) { neighbours[original] = nearest }
            let candidates = Self.candidates(of: pending, neighbours: neighbours, hashes: hashes)
            Self.join(candidates, in: &sets, threads: threads, picture: picture)
            groups = hashes.indices.map { sets.find(Int32($0)) }
            pending = hashes.indices.filter { Self.isCrowdedByCopies(neighbours[$0], of: $0, groups: groups) }
        }
        self.groups = groups
        hasLookAlikes = neighbours.map { Self.rival(among: $0) != nil }
        isCutShort = costs.map { $0 > allowance }
    }

    private static func rival(among neighbours: [HashIndex.Neighbour]) -> HashIndex.Neighbour? {
        neighbours.count == rivalRank ? neighbours.last : nil
    }

    /// Returns whether versions of the same pictures have taken half of the places among a picture's neighbours.
    ///
    /// They may hide a further copy, so the picture is looked up again, with one place for each group.
    private static func isCrowdedByCopies(_ neighbours: [HashIndex.Neighbour], of own: Int, groups: [Int32]) -> Bool {
        guard neighbours.count == rivalRank else { return false }
        return Set(neighbours.map { groups[$0.index] }).subtracting([groups[own]]).count <= rivalRank / 2
    }

    /// Returns how many times more bits than a copy the rival must differ in.
    ///
    /// Rivals come nearer as a collection grows, so the margin falls in two steps, from 2 to 1.5 at 50,000 pictures.
    private static func bitMargin(pictureCount: Int) -> Float { max(1.5, 2 - Float(pictureCount / 25_000) / 4) }

    /// Returns the pairs that stand out from chance, nearest first.
    private static func candidates(
        of originals: [Int], neighbours: [[HashIndex.Neighbour]], hashes: [PictureHash]
    ) -> [Candidate] {
        originals.flatMap { original in
            neighbours[original].map { copy in
                Candidate(
                    original: original, copy: copy, rival: rival(among: neighbours[original]),
                    copysRival: rival(among: neighbours[copy.index]),
                    isPlain: hashes[original].isPlain || hashes[copy.index].isPlain)
            }.filter { $0.standsOut(by: bitMargin(pictureCount: hashes.count)) }
        }.sorted { $0.copy.distance < $1.copy.distance }
    }

    /// Joins the pairs that their pixels confirm.
    private static func join(
        _ candidates: [Candidate], in sets: inout UnionFind, threads: Int, picture: @Sendable (Int) -> Picture?
    ) {
        for start in stride(from: 0, to: candidates.count, by: batchSize) {
            let open = candidates[start...].prefix(batchSize).filter {
                sets.find(Int32($0.original)) != sets.find(Int32($0.copy.index))
            }
            let confirmed = parallelMap(open.count, threads: threads) { open[$0].isConfirmed(by: picture) }
            for (pair, isCopy) in zip(open, confirmed) where isCopy {
                sets.union(Int32(pair.original), Int32(pair.copy.index))
            }
        }
    }
}

private struct Candidate {
    /// The limits of `PixelDifference`. JPEG of quality 50 stays within the loose ones even at 32 × 32 pixels.
    private static let loose: (typical: Float, largest: Float) = (0.2, 1.1)
    private static let strict: (largest: Float, colour: Float) = (0.45, 16)
    /// How many times more than a copy the rival must differ in its pixels.
    private static let pixelMargin: Float = 4
    /// Detailed pictures are not this near by chance, so their rival is just one more copy.
    private static let maxEvidentDistance = 8

    let original: Int
    let copy: HashIndex.Neighbour
    let rival: HashIndex.Neighbour?
    let copysRival: HashIndex.Neighbour?
    let isPlain: Bool

    func standsOut(by bitMargin: Float) -> Bool {
        let chance = min(rival?.distance ?? .max, copysRival?.distance ?? .max)
        return isEvident
            || copy.distance <= PictureHash.maxDistance && bitMargin * Float(copy.distance) < Float(chance)
    }

    private var isEvident: Bool { !isPlain && copy.distance <= Self.maxEvidentDistance }

    func isConfirmed(by picture: (Int) -> Picture?) -> Bool {
        guard let original = picture(original), let other = picture(copy.index) else { return false }
        let found = PixelDifference(original, other, view: copy.view)
        let isDistinctive = !isPlain && rival == nil && copysRival == nil
        if isDistinctive, isEvident {
            // Compression destroys a fine grain, which a coarser comparison does not see.
            return Self.isLoose(found)
                || Self.isStrict(PixelDifference(original, other, view: copy.view, isCoarse: true))
        }
        // Among many pictures, two with one smooth edge fit by chance. A copy shares the detail too.
        if isDistinctive, Self.isLoose(found), 2 * found.typical <= original.detail { return true }
        guard Self.isStrict(found) else { return false }
        guard !isEvident, let rival, let lookAlike = picture(rival.index) else { return true }
        return Self.pixelMargin * found.largest < PixelDifference(original, lookAlike, view: rival.view).largest
    }

    private static func isLoose(_ found: PixelDifference) -> Bool {
        found.typical <= loose.typical && found.largest <= loose.largest
    }

    private static func isStrict(_ found: PixelDifference) -> Bool {
        isLoose(found) && found.largest <= strict.largest && found.colour <= strict.colour
    }
}
