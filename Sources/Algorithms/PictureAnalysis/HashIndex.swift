internal import CoreAlgorithms

/// Finds the nearest hashes by multi-index hashing (Norouzi, Punjani and Fleet 2012).
///
/// A hash is filed under each of its eight blocks of 16 bits, and a look-up reads the buckets within one bit of its own
/// blocks. Two hashes that differ in at most 15 bits have such a block, so they always meet. Most copies that differ in
/// more bits meet too, because their lowest frequencies change least. Neither depends on the number of hashes.
struct HashIndex: Sendable {
    struct Neighbour {
        let index: Int
        let distance: Int
        /// Of the picture that was looked up.
        let view: PictureHash.View
    }

    /// Up to this number of hashes, a look-up reads them all, which is about as quick.
    private static let maxScannedCount = 2000
    /// A look-up always reads so many entries of a bucket, which suffices to meet an equal hash.
    private static let minReadLength = 4

    private let tables: [Table]

    init(_ hashes: [UInt128], threads: Int) {
        let isScanned = hashes.count <= Self.maxScannedCount
        tables = parallelMap(isScanned ? 1 : UInt128.bitWidth / Table.blockBits, threads: threads) { block in
            Table(hashes, shift: block * Table.blockBits, keyBits: isScanned ? 0 : Table.blockBits)
        }
    }

    /// Returns the number of comparisons that a complete look-up makes.
    func cost(of hash: PictureHash) -> Int {
        let views = hash.views
        return tables.reduce(0) { sum, table in views.reduce(sum) { $0 + table.cost(of: $1) } }
    }

    /// Returns up to `count` pictures that differ from a view of `hash` in fewer than `limit` bits, nearest first.
    ///
    /// - Parameters:
    ///   - groups: The group of each picture. A group gives at most one neighbour, and `ownGroup` none.
    ///   - maxComparisons: If a complete look-up costs more, only a part of the fullest buckets is read.
    func neighbours(
        of hash: PictureHash, outside ownGroup: Int32, groups: [Int32], count: Int, below limit: Int,
        maxComparisons: Int
    ) -> [Neighbour] {
        let views = hash.views
        let buckets = tables.map { $0.buckets(near: views) }
        let maxLength =
            cost(of: hash) <= maxComparisons
            ? .max : max(Self.minReadLength, fairShare(of: maxComparisons, among: buckets.joined().map(\.length)))
        var nearest = Nearest(count: count, limit: limit)
        for (table, buckets) in zip(tables, buckets) {
            table.hashes.withUnsafeBufferPointer { hashes in
                for bucket in buckets {
                    let bits = views[Int(bucket.view)]
                    var next = table.entries(of: bucket, near: bits, maxLength: maxLength)
                    while let (entry, distance) = Self.first(in: next, of: hashes, near: bits, below: nearest.limit) {
                        next = entry + 1..<next.upperBound
                        guard case let index = Int(table.indices[entry]), groups[index] != ownGroup else { continue }
                        let view = PictureHash.View.all[Int(bucket.view)]
                        nearest.add(Neighbour(index: index, distance: distance, view: view), groups: groups)
                    }
                }
            }
        }
        return nearest.neighbours
    }

    /// Returns the first of the entries that differs from `bits` in fewer than `limit` bits.
    @inline(__always)
    private static func first(
        in entries: Range<Int>, of hashes: UnsafeBufferPointer<UInt128>, near bits: UInt128, below limit: Int
    ) -> (entry: Int, distance: Int)? {
        let words = unsafeBitCast(bits, to: SIMD2<UInt64>.self)
        for entry in entries {
            let counts = (unsafeBitCast(hashes[entry], to: SIMD2<UInt64>.self) ^ words).nonzeroBitCount
            let distance = Int(truncatingIfNeeded: counts.wrappedSum())
            if distance < limit { return (entry, distance) }
        }
        return nil
    }
}

/// The nearest pictures of different groups that a look-up has met so far.
private struct Nearest {
    let count: Int
    /// Only a picture that differs in fewer bits can still be among the nearest.
    private(set) var limit: Int
    private(set) var neighbours: [HashIndex.Neighbour] = []

    init(count: Int, limit: Int) { (self.count, self.limit) = (count, limit) }

    mutating func add(_ neighbour: HashIndex.Neighbour, groups: [Int32]) {
        if let known = neighbours.firstIndex(where: { groups[$0.index] == groups[neighbour.index] }) {
            guard neighbour.distance < neighbours[known].distance else { return }
            neighbours.remove(at: known)
        }
        neighbours.insert(neighbour, at: neighbours.firstIndex { $0.distance > neighbour.distance } ?? neighbours.count)
        if neighbours.count > count { neighbours.removeLast() }
        if neighbours.count == count { limit = neighbours[count - 1].distance }
    }
}

/// The hashes in buckets by one block of their bits, and sorted within each.
private struct Table {
    /// The entries that one view of a picture is compared with.
    struct Bucket {
        let start: Int32
        let end: Int32
        let view: Int32

        var length: Int { Int(end - start) }
    }

    static let blockBits = 16

    let hashes: [UInt128]
    let indices: [Int32]
    private let shift: Int
    private let keyBits: Int
    private let starts: [Int32]
    /// By key, the number of hashes whose key differs in at most one bit.
    private let costs: [Int32]

    init(_ all: [UInt128], shift: Int, keyBits: Int) {
        let keyCount = 1 << keyBits
        let sorted = all.indices.map { (key: Self.key(all[$0], shift, keyBits), hash: all[$0], index: $0) }
            .sorted { ($0.key, $0.hash) < ($1.key, $1.hash) }
        var sizes = [Int32](repeating: 0, count: keyCount)
        for entry in sorted { sizes[entry.key] += 1 }
        (hashes, indices) = (sorted.map(\.hash), sorted.map { Int32($0.index) })
        (self.shift, self.keyBits) = (shift, keyBits)
        starts = sizes.reduce(into: [0]) { $0.append($0.last! + $1) }
        costs = (0..<keyCount).map { key in (0..<keyBits).reduce(sizes[key]) { $0 + sizes[key ^ 1 << $1] } }
    }

    func cost(of hash: UInt128) -> Int { Int(costs[Self.key(hash, shift, keyBits)]) }

    /// Returns the buckets within one bit of each view's key, without the empty ones.
    func buckets(near views: [UInt128]) -> [Bucket] {
        Array(unsafeUninitializedCapacity: views.count * (keyBits + 1)) { buckets, count in
            starts.withUnsafeBufferPointer { starts in
                var filled = 0
                for (view, bits) in views.enumerated() {
                    let ownKey = Self.key(bits, shift, keyBits)
                    for flip in 0...keyBits {
                        let key = ownKey ^ (1 &<< flip) &>> 1
                        let (start, end) = (starts[key], starts[key &+ 1])
                        buckets[filled] = Bucket(start: start, end: end, view: Int32(truncatingIfNeeded: view))
                        // A branch here could not be predicted.
                        filled &+= start < end ? 1 : 0
                    }
                }
                count = filled
            }
        }
    }

    /// Returns all entries of a bucket, or the `maxLength` around the place of `hash` in a fuller one.
    @inline(__always)
    func entries(of bucket: Bucket, near hash: UInt128, maxLength: Int) -> Range<Int> {
        let (start, end) = (Int(bucket.start), Int(bucket.end))
        guard end - start > maxLength else { return start..<end }
        var (low, high) = (start, end - maxLength)
        while low < high {
            let middle = (low + high) / 2
            if hashes[middle + maxLength / 2] < hash { low = middle + 1 } else { high = middle }
        }
        return low..<low + maxLength
    }

    private static func key(_ hash: UInt128, _ shift: Int, _ keyBits: Int) -> Int {
        Int(truncatingIfNeeded: hash &>> UInt128(truncatingIfNeeded: shift)) & (1 &<< keyBits &- 1)
    }
}
