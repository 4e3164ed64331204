internal import DatasetReader
internal import Glibc
internal import MapReduce

/// The sizes of the classes that occur in one split.
struct ClassSizes: Mergeable {
    private(set) var count: Int
    private(set) var top: Smallest<FrequentValue>
    /// The Shannon entropy in bits.
    private(set) var entropy: Double
    /// The smallest class, or the first by name of several. Nil if there are no classes.
    private(set) var rarest: FrequentValue?
    private var largest: Int

    /// - Parameters:
    ///   - labels: All labels, or those of one bucket.
    ///   - labeledRows: The number of labeled rows in the whole split.
    init(_ labels: ValueCounts, split: Int, labeledRows: Int, limit: Int) {
        // Sorted, so that the floating-point sum does not depend on row order.
        let sizes = labels.counts[split].filter { $0 > 0 }.sorted()
        let total = Double(labeledRows)
        count = sizes.count
        top = labels.top(labels.counts[split], limit: limit)
        entropy = max(0, sizes.reduce(0.0) { $0 - Double($1) / total * log2(Double($1) / total) })
        rarest = labels.top(labels.counts[split].map { $0 == sizes.first ? $0 : 0 }, limit: 1).sorted.first
        largest = sizes.last ?? 0
    }

    mutating func merge(_ other: ClassSizes) {
        count += other.count
        top.merge(other.top)
        entropy += other.entropy
        rarest = [rarest, other.rarest].compactMap(\.self).min { ($0.rows, $0.value) < ($1.rows, $1.value) }
        largest = max(largest, other.largest)
    }

    /// The ratio of the largest class to the smallest, or nil if there are none.
    var imbalance: Double? { rarest.map { Double(largest) / Double($0.rows) } }
}
