internal import DatasetReader
internal import MapReduce

/// The size of a column's `ValueCounts`.
struct ValueTotals: Mergeable {
    private(set) var distinct: Int
    /// The number of rows that have a value, by split.
    private(set) var rows: [Int]

    init(_ values: ValueCounts) {
        distinct = values.count
        rows = values.counts.map { $0.reduce(0, +) }
    }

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
