internal import DatasetReader
internal import MapReduce

/// The values of a column that one split shares with another.
struct SharedValues: Mergeable {
    private(set) var distinct = 0
    /// The number of rows with these values in the first split.
    private(set) var rows = 0
    /// Whether the first split has any value, shared or not.
    private(set) var hasValues: Bool
    /// The values with the most rows in the first split.
    private(set) var top: Smallest<FrequentValue>

    init(_ values: ValueCounts, from: Int, other: Int, limit: Int) {
        let shared = zip(values.counts[from], values.counts[other]).map { $1 > 0 ? $0 : 0 }
        distinct = shared.count { $0 > 0 }
        rows = shared.reduce(0, +)
        hasValues = values.counts[from].contains { $0 > 0 }
        top = values.top(shared, limit: limit)
    }

    mutating func merge(_ other: SharedValues) {
        distinct += other.distinct
        rows += other.rows
        hasValues = hasValues || other.hasValues
        top.merge(other.top)
    }
}

extension PartitionedData {
    /// The values of a column that each of `splitPairs` shares.
    func sharedValues(_ column: String) -> Deferred<[SharedValues]> {
        guard !splitPairs.isEmpty else { return Deferred { [] } }
        return valueCounts(column).reduce("shared_values.\(column)") { [splitPairs, settings] values in
            splitPairs.map { SharedValues(values, from: $0.from, other: $0.other, limit: settings.exampleLimit) }
        }
    }
}
