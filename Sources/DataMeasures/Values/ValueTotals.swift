internal import DatasetReader
internal import MapReduce

/// The size of a column's `ValueCounts`.
struct ValueTotals: Mergeable {
    private static let maxRareClasses = 20

    private(set) var distinct: Int
    /// The number of rows that have a value, by split.
    private(set) var rows: [Int]

    init(_ values: ValueCounts) {
        distinct = values.count
        rows = values.counts.map { $0.reduce(0, +) }
    }

    /// Whether there are many values, each with fewer than two rows on average, as with written answers.
    var isFreeForm: Bool { distinct > Self.maxRareClasses && 2 * distinct > rows.reduce(0, +) }

    mutating func merge(_ other: ValueTotals) {
        distinct += other.distinct
        rows.merge(other.rows)
    }
}

extension PartitionedData {
    func valueTotals(_ column: String) -> Deferred<ValueTotals> {
        valueCounts(column).reduce("value_totals.\(column)") { ValueTotals($0) }
    }
}
