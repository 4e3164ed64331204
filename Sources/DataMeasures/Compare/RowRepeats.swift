internal import DatasetReader
internal import MapReduce

/// How often rows are equal, over all splits.
struct RowRepeats: Mergeable, Sendable {
    private(set) var groups: Int
    /// The number of pairs of equal rows.
    private(set) var pairs = 0.0
    private(set) var recurWithinSplit = false
    /// The number of groups of each size below `maxSize`.
    private var groupsOfSize = [Int](repeating: 0, count: Self.maxSize)

    private static let maxSize = 64
    /// The number of standard deviations by which a group size must be too frequent.
    private static let deviations = 4.0

    init(_ rows: GroupedRows) {
        groups = rows.count
        for group in 0..<rows.count {
            var total = 0
            for split in 0..<rows.splitCount {
                let size = rows.size(of: group, in: split)
                total += size
                if size > 1 { recurWithinSplit = true }
            }
            pairs += Double(total) * Double(total - 1) / 2
            if total < Self.maxSize { groupsOfSize[total] += 1 }
        }
    }

    mutating func merge(_ other: RowRepeats) {
        groups += other.groups
        pairs += other.pairs
        recurWithinSplit = recurWithinSplit || other.recurWithinSplit
        groupsOfSize.merge(other.groupsOfSize)
    }

    /// Whether too many rows occur exactly *k* times, as when data was doubled or tripled.
    ///
    /// Independent rows of any distribution give *N*(*k*)² ≤ *N*(*k* - 1) *N*(*k* + 1) (*k* + 1) / *k*, where *N* counts
    /// the groups of a size. This is the Cauchy-Schwarz inequality for a mixture of Poisson distributions.
    var areMultiplied: Bool {
        func atMost(_ size: Int) -> Double {
            Double(groupsOfSize[size]) + 2 * Double(groupsOfSize[size]).squareRoot() + 4
        }
        return (2..<Self.maxSize - 1).contains { size in
            let atLeast = Double(groupsOfSize[size]) - Self.deviations * Double(groupsOfSize[size]).squareRoot()
            return atLeast > (atMost(size - 1) * atMost(size + 1) * Double(size + 1) / Double(size)).squareRoot()
        }
    }
}
