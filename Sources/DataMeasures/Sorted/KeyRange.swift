internal import DatasetReader
internal import MapReduce

/// The numbers of a series that lie in one range, with the counts that give their ranks in the whole series.
struct KeyRange: Sendable {
    /// The numbers of each table.
    let tables: [SortedKeys]
    /// For each table, how many of its numbers are in lower ranges.
    let before: [Int]
    /// For each table, how many numbers it has in all ranges.
    let totals: [Int]
    /// The lowest key of this range, and that of the next.
    let limits: (lower: UInt64, upper: UInt64)
}

extension KeyRange {
    /// The range that holds a whole series.
    init(whole tables: [SortedKeys]) {
        self.init(tables: tables, before: tables.map { _ in 0 }, totals: tables.map(\.count), limits: (0, .max))
    }
}

/// The smallest and largest keys of a table, and those with chosen ranks.
struct OrderStatistics: Mergeable, Sendable {
    /// The number of keys in all ranges.
    let count: Int
    private var keys: [Int: UInt64] = [:]

    /// - Parameter ranks: Returns the 0-based ranks that are wanted among a positive number of keys.
    init(_ range: KeyRange, table: Int, ranks: (_ count: Int) -> [Int]) {
        count = range.totals[table]
        guard count > 0 else { return }
        for rank in [0, count - 1] + ranks(count) {
            keys[rank] = range.tables[table].key(ranked: rank - range.before[table])
        }
    }

    mutating func merge(_ other: OrderStatistics) { keys.merge(other.keys) { key, _ in key } }

    subscript(rank: Int) -> UInt64 { keys[rank]! }

    /// - Precondition: `count` is positive.
    var min: UInt64 { self[0] }
    var max: UInt64 { self[count - 1] }
}
