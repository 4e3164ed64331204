internal import CoreAlgorithms
package import MapReduce
internal import TableIO

/// A row's key and time, which the rules across rows exchange between the parts of a dataset.
package struct KeyedCell: BitwiseCopyable, Sendable {
    package let key: Key128
    var time = 0.0
    package let split: Int
    package let ordinal: Int

    private static let seeds: (UInt64, UInt64) = (0x6869_6768_0000, 0x6C6F_7700_0000)

    /// The keys of one split's rows. A row in which every cell of the key is missing has none.
    ///
    /// - Parameters:
    ///   - scope: Keys of different scopes differ.
    ///   - isWhole: Whether these are all rows of the scope, so that keys that occur once can be left out.
    package static func keys(of columns: [Cells], split: Int, scope: Int, isWhole: Bool, ordinal: (Int) -> Int)
        -> [KeyedCell]
    {
        let count = columns[0].count
        let high = hashes(of: columns, count: count, scope: scope, seed: seeds.0)
        let low = hashes(of: columns, count: count, scope: scope, seed: seeds.1)
        return (isWhole ? high.possiblyRepeatedIndices.map { Int($0) } : Array(0..<count)).compactMap { row in
            columns.allSatisfy { $0.kinds[row].isMissing }
                ? nil : KeyedCell(key: Key128(high: high[row], low: low[row]), split: split, ordinal: ordinal(row))
        }
    }

    /// The groups of cells that share a key, each in the order of its rows.
    package static func repeats(among cells: [KeyedCell]) -> [[KeyedCell]] {
        let order = RadixSort.sortedIndices(cells.map(\.key.high))
        var groups = [[KeyedCell]]()
        var start = 0
        for end in order.indices.lazy.map({ $0 + 1 })
        where end == order.count || cells[Int(order[end])].key.high != cells[Int(order[start])].key.high {
            defer { start = end }
            guard end - start > 1 else { continue }
            let run = order[start..<end].map { cells[Int($0)] }.sorted(by: precedes)
            groups += Dictionary(grouping: run, by: \.key.low).values.filter { $0.count > 1 }
        }
        return groups.sorted { precedes($0[0], $1[0]) }
    }

    /// The times of one split, keyed by their series. Those that cannot be at the edge of a gap are left out.
    ///
    /// - Parameter columns: The times, followed by the columns that tell series apart.
    /// - Returns: Also the rows that have something other than a time, or a number if `longest` is no duration.
    package static func times(of columns: [Cells], longest: Bounds.Limit, split: Int, ordinal: (Int) -> Int)
        -> (cells: [KeyedCell], unreadable: Int)
    {
        let times = columns[0]
        let keys = keys(of: Array(columns.dropFirst()), count: columns[0].count, scope: 0)
        let rows = keys.indices.filter { longest.isTime ? times.kinds[$0].isTime : times.kinds[$0].isNumber }
        let cells = rows.map { KeyedCell(key: keys[$0], time: times.number($0), split: split, ordinal: ordinal($0)) }
            .sorted(by: precedes)
        var kept: [KeyedCell] = []
        for (index, cell) in cells.enumerated() {
            let next = index + 1 < cells.count ? cells[index + 1] : nil
            if let last = kept.last, let next, last.key == next.key, !isGap(from: last, to: next, longest) { continue }
            kept.append(cell)
        }
        return (kept, times.kinds.count { !$0.isMissing } - rows.count)
    }

    /// The first row after each gap, with the length of the gap.
    package static func gaps(among cells: [KeyedCell], longest: Bounds.Limit) -> [(cell: KeyedCell, length: Double)] {
        let sorted = cells.sorted(by: precedes)
        return zip(sorted, sorted.dropFirst()).filter { $0.key == $1.key && isGap(from: $0, to: $1, longest) }
            .map { ($1, $1.time - $0.time) }
    }

    /// Steps of 0.1 are not exact in binary.
    private static func isGap(from a: KeyedCell, to b: KeyedCell, _ longest: Bounds.Limit) -> Bool {
        b.time - a.time > longest.value + 4 * max(a.time.ulp, b.time.ulp)
    }

    private static func precedes(_ a: KeyedCell, _ b: KeyedCell) -> Bool {
        (a.key, a.time, a.split, a.ordinal) < (b.key, b.time, b.split, b.ordinal)
    }

    private static func keys(of columns: [Cells], count: Int, scope: Int) -> [Key128] {
        let halves = [seeds.0, seeds.1].map { hashes(of: columns, count: count, scope: scope, seed: $0) }
        return zip(halves[0], halves[1]).map { Key128(high: $0, low: $1) }
    }

    private static func hashes(of columns: [Cells], count: Int, scope: Int, seed: UInt64) -> [UInt64] {
        Array(count: count) { hashes in
            hashes.initialize(repeating: UInt64(scope))
            for column in columns {
                column.forEachBlockOfHashes(seed: seed) { rows, cells in
                    for (row, cell) in zip(rows, cells) {
                        hashes[row] = ByteHash.hash(word: cell, seed: hashes[row])
                    }
                }
            }
        }
    }
}
