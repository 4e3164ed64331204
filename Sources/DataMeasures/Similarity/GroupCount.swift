internal import DatasetReader
internal import MapReduce

/// A number of groups, and of the rows in them.
struct GroupCount: Mergeable {
    private(set) var groups = 0
    private(set) var rows = 0

    init(sizes: some Sequence<Int>) {
        for size in sizes { (groups, rows) = (groups + 1, rows + size) }
    }

    mutating func merge(_ other: GroupCount) { (groups, rows) = (groups + other.groups, rows + other.rows) }
}
