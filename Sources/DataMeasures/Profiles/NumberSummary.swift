internal import DatasetReader
internal import MapReduce
internal import Statistics

/// The first of two passes over the sorted numbers of a column.
struct NumberSummary: Mergeable, Sendable {
    /// More frequent keys come first, and ties are ordered by key.
    struct Frequency: Comparable, Codable {
        let key: UInt64
        let rows: Int

        static func < (a: Frequency, b: Frequency) -> Bool { (b.rows, a.key) < (a.rows, b.key) }
    }

    /// The second pass. It is nil for a column without numbers.
    struct SecondPass: Mergeable {
        fileprivate var spread: Spread?

        mutating func merge(_ other: SecondPass) { if let other = other.spread { spread?.merge(other) } }
    }

    private(set) var order: OrderStatistics
    private(set) var distinct: Int
    private(set) var top: Smallest<Frequency>
    private var sum: Double

    init(_ range: KeyRange, table: Int, kind: SortKeyKind) {
        order = OrderStatistics(range, table: table) { count in
            Distribution.levels.flatMap { Quantile.ranks(count: count, $0) }
        }
        var sum = 0.0
        var distinct = 0
        var top: [Frequency] = []
        let limit = ColumnProfile.topLimit
        range.tables[table].forEachWeighted { sum += kind.number($0) * Double($1) }
        range.tables[table].forEachDistinct { key, rows in
            distinct += 1
            guard top.count < limit || rows > top[limit - 1].rows else { return }
            top.insert(Frequency(key: key, rows: rows), at: top.firstIndex { $0.rows < rows } ?? top.count)
            if top.count > limit { top.removeLast() }
        }
        self.sum = sum
        self.distinct = distinct
        self.top = Smallest(top, limit: limit)
    }

    mutating func merge(_ other: NumberSummary) {
        order.merge(other.order)
        distinct += other.distinct
        top.merge(other.top)
        sum += other.sum
    }

    /// - Precondition: This summarises all ranges.
    func secondPass(over keys: SortedKeys, kind: SortKeyKind) -> SecondPass {
        guard order.count > 0 else { return SecondPass() }
        var spread = Spread(mean: sum / Double(order.count), min: kind.number(order.min), max: kind.number(order.max))
        spread.add(sorted: keys.keys.indices) { (kind.number(keys.keys[$0]), keys.weight(at: $0)) }
        return SecondPass(spread: spread)
    }

    func distribution(_ secondPass: SecondPass, kind: SortKeyKind) -> Distribution? {
        secondPass.spread.map { spread in
            let quantiles = Distribution.levels.map { Quantile.of(count: order.count, $0) { kind.number(order[$0]) } }
            return Distribution(count: order.count, spread, quantiles: quantiles)
        }
    }
}
