internal import CoreAlgorithms
internal import DatasetReader
internal import TableIO

/// Numbers in ascending order, encoded as unsigned integers that sort the same way (`SortKey`).
struct SortedKeys: Codable, Sendable {
    /// A key may occur more than once.
    let keys: [UInt64]
    /// How many numbers each key stands for. Empty if each stands for one.
    private let weights: [Int]

    init(_ unsorted: consuming [UInt64]) {
        var keys = consume unsorted
        WorkCounter.sortedNumbers.add(keys.count)
        RadixSort.sort(&keys)
        self.init(keys: keys, weights: [])
    }

    /// Counts the integers of a column instead of sorting them. Fails unless their range is small beside their number.
    init?(countingIntegers cells: TypedCells) {
        let minRowsPerValue = 4
        var (lowest, highest) = (UInt64.max, UInt64.min)
        for row in 0..<cells.count where cells.kinds[row] == .integer {
            let key = SortKey.of(cells.integer(row))
            (lowest, highest) = (min(lowest, key), max(highest, key))
        }
        guard lowest <= highest, highest - lowest < cells.count / minRowsPerValue else { return nil }
        let counts = [Int](count: Int(highest - lowest) + 1) { counts in
            counts.initialize(repeating: 0)
            for row in 0..<cells.count where cells.kinds[row] == .integer {
                counts[Int(truncatingIfNeeded: SortKey.of(cells.integer(row)) &- lowest)] &+= 1
            }
        }
        let present = counts.indices.filter { counts[$0] > 0 }
        self.init(keys: present.map { lowest + UInt64($0) }, weights: present.map { counts[$0] })
    }

    init(merging pieces: [SortedKeys]) {
        guard pieces.contains(where: { !$0.weights.isEmpty }) else {
            self.init(pieces.flatMap(\.keys))
            return
        }
        var entries: [(key: UInt64, weight: Int)] = []
        for piece in pieces { piece.forEachWeighted { entries.append(($0, $1)) } }
        RadixSort.sort(&entries) { $0.key }
        self.init(keys: entries.map(\.key), weights: entries.map(\.weight))
    }

    private init(keys: [UInt64], weights: [Int]) {
        self.keys = keys
        self.weights = weights
    }

    var hasWeights: Bool { !weights.isEmpty }

    /// How many numbers all keys stand for.
    var count: Int { weights.isEmpty ? keys.count : weights.reduce(0, +) }

    @inline(__always)
    func weight(at index: Int) -> Int { weights.isEmpty ? 1 : weights[index] }

    /// Calls `body` with each key and its weight.
    @inline(__always)
    func forEachWeighted(_ body: (UInt64, Int) -> Void) {
        for index in keys.indices { body(keys[index], weight(at: index)) }
    }

    /// Calls `body` with each distinct key and how often it occurs.
    @inline(__always)
    func forEachDistinct(_ body: (UInt64, Int) -> Void) {
        var index = 0
        while index < keys.count {
            let key = keys[index]
            body(key, skip(key, from: &index))
        }
    }

    /// Advances `index` past the copies of `key`, and returns how many numbers they stand for.
    @inline(__always)
    func skip(_ key: UInt64, from index: inout Int) -> Int {
        var count = 0
        while index < keys.count, keys[index] == key {
            count += weight(at: index)
            index += 1
        }
        return count
    }

    /// The key with a 0-based rank, or nil if there is none.
    func key(ranked rank: Int) -> UInt64? {
        guard rank >= 0 else { return nil }
        guard !weights.isEmpty else { return rank < keys.count ? keys[rank] : nil }
        var seen = 0
        for index in keys.indices {
            seen += weights[index]
            if seen > rank { return keys[index] }
        }
        return nil
    }

    /// The keys at `indices`. Equal keys are combined if that takes less space.
    ///
    /// - Precondition: There are no weights yet.
    func compacted(_ indices: Range<Int>) -> SortedKeys {
        let slice = SortedKeys(keys: Array(keys[indices]), weights: [])
        var distinct: [UInt64] = []
        var weights: [Int] = []
        slice.forEachDistinct { key, count in
            distinct.append(key)
            weights.append(count)
        }
        return distinct.count * 2 < indices.count ? SortedKeys(keys: distinct, weights: weights) : slice
    }
}
