internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce
internal import TableIO

/// The columns of a split that carry the same information, judged by all rows.
///
/// Columns are compared by 128-bit fingerprints, which are sums over rows and therefore add up over parts.
struct RedundantColumns {
    typealias Pair = (String, String)

    /// The pairs that are equal in every row.
    private(set) var identical: [Pair] = []
    /// The pairs whose values map one-to-one, such as `alive` (yes, no) and `survived` (1, 0).
    private(set) var recoded: [Pair] = []

    /// - Complexity: O(*n*) per column.
    init(_ data: PartitionedData, split: Int) throws {
        let names = data.splits[split].columnNames
        let rows = data.splits[split].rowCount
        let profiles = try data.profiles()[split]
        // Constant columns would all match each other, and a language model's target is its input.
        let ignored = data.outline.bookkeeping.union(data.schema.replaced)
        let compared = names.indices.filter { !ignored.contains(names[$0]) }.filter {
            profiles[$0].distinct > 1 || profiles[$0].distinct == 1 && profiles[$0].missing > 0
        }
        // Columns can match only if they have as many values, counting missing ones as one. That leaves few to read.
        let candidates = Dictionary(grouping: compared) { profiles[$0].distinct + min(1, profiles[$0].missing) }.values
            .filter { $0.count > 1 }.joined().sorted()
        // Mostly unique columns map one-to-one trivially, so they are only tested for equality.
        let repeating = candidates.filter { profiles[$0].distinct <= 2 || profiles[$0].distinct * 2 <= rows }
        try data.encodeInParallel(repeating.map { names[$0] })
        let (contents, groupings) = try together {
            try Self.contents(of: candidates.map { names[$0] }, split, data)
        } _: {
            try repeating.mapTogether { try Self.grouping(of: names[$0], split, data).get() }
        }
        let content = Dictionary(uniqueKeysWithValues: zip(candidates, contents))
        let grouping = Dictionary(uniqueKeysWithValues: zip(repeating, groupings))
        let groups = Dictionary(grouping: candidates) { grouping[$0] ?? content[$0]! }
        for members in groups.values.sorted(by: { $0[0] < $1[0] }) {
            for (index, a) in members.enumerated() {
                for b in members[(index + 1)...] {
                    if content[a] == content[b] {
                        identical.append((names[a], names[b]))
                    } else if profiles[a].distinct > 1, profiles[a].distinct * 2 <= rows {
                        recoded.append((names[a], names[b]))
                    }
                }
            }
        }
    }

    /// Fingerprints the cells of each column. Numbers count by value, not by spelling or type.
    private static func contents(of names: [String], _ split: Int, _ data: PartitionedData) throws -> [SetHash] {
        guard !names.isEmpty else { return [] }
        let areNumbers = try names.mapTogether { try data.areNumbers($0, in: split) }
        return try data.parts.reduce("redundant.contents") { part in
            let rows = part.splits[split]
            return parallelMap(names.count, threads: part.settings.threads) { index in
                let column = rows.table[names[index]]!
                var sum = SetHash()
                @inline(__always) func add(_ word: (Int) -> UInt64) {
                    for row in 0..<column.count where !column.isNull(row) {
                        guard case let word = word(row), word != Double.nan.bitPattern else { continue }
                        sum.merge(SetHash(word, UInt64(rows.ordinal(row))))
                    }
                }
                if areNumbers[index] {
                    let numbers = column.asNumbers()!
                    let integers = column.wholeNumbers
                    add { word(for: numbers[$0], integer: integers?[$0]) }
                } else {
                    let hashes = column.cellHashes
                    add { hashes[$0] }
                }
                return sum
            }
        }.get()
    }

    /// A bit pattern for a number. Integers that a `Double` cannot hold keep their own.
    @inline(__always)
    private static func word(for number: Double, integer: Int64?) -> UInt64 {
        if let integer, Double(exactly: integer) == nil { return UInt64(bitPattern: integer) }
        return CellBitPatterns.bitPattern(number == 0 ? 0 : number)
    }

    /// The rows with one value.
    private struct RowSet: BitwiseCopyable {
        /// The hash of the value; 0 for nulls.
        let value: UInt64
        var rows = SetHash()
    }

    /// Fingerprints the sets of rows that share a value, whatever the values are.
    private static func grouping(of name: String, _ split: Int, _ data: PartitionedData) -> Deferred<SetHash> {
        data.parts.map { part -> [RowSet] in
            let codes = part.paddedCodes(name)
            let rows = part.splits[split]
            var sets = ([0] + codes.values.cellHashes).map { RowSet(value: $0) }
            for (row, code) in codes.codes[split].enumerated() {
                sets[Int(code) + 1].rows.merge(SetHash(0, UInt64(rows.ordinal(row))))
            }
            return sets.filter { $0.rows != SetHash() }
        }.shuffled("redundant.rows.\(name)") { (set: RowSet) in set.value }.reduce("redundant.grouping.\(name)") {
            sets in
            var rowsByValue: [UInt64: SetHash] = [:]
            for set in sets { rowsByValue[set.value, default: SetHash()].merge(set.rows) }
            return rowsByValue.reduce(into: SetHash()) { sum, set in
                // Nulls correspond only to nulls.
                sum.merge(SetHash(set.value.first, set.key == 0 ? ~set.value.second : set.value.second))
            }
        }
    }
}

/// A hash of a set of pairs of words. It is the sum of their hashes, so it does not depend on their order.
private struct SetHash: Mergeable, Hashable, BitwiseCopyable, Sendable {
    private(set) var first: UInt64 = 0
    private(set) var second: UInt64 = 0

    init() {}

    init(_ a: UInt64, _ b: UInt64) {
        first = ByteHash.hash(word: ByteHash.hash(word: a, seed: b), seed: 1)
        second = ByteHash.hash(word: ByteHash.hash(word: b, seed: a &+ 1), seed: 2)
    }

    mutating func merge(_ other: SetHash) {
        first = first &+ other.first
        second = second &+ other.second
    }
}
