internal import DatasetReader
internal import Glibc
internal import MapReduce

/// The sizes of the classes that occur in one split.
struct ClassSizes: Mergeable {
    private(set) var count: Int
    private(set) var top: Smallest<FrequentValue>
    /// The Shannon entropy in bits.
    private(set) var entropy: Double
    private var smallest: Int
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
        smallest = sizes.first ?? .max
        largest = sizes.last ?? 0
    }

    mutating func merge(_ other: ClassSizes) {
        count += other.count
        top.merge(other.top)
        entropy += other.entropy
        smallest = min(smallest, other.smallest)
        largest = max(largest, other.largest)
    }

    /// The ratio of the largest class to the smallest, or nil if there are none.
    var imbalance: Double? { count == 0 ? nil : Double(largest) / Double(smallest) }
}
