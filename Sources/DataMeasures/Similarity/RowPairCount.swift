internal import DatasetReader
internal import MapReduce

/// A number of pairs of rows.
struct RowPairCount: Mergeable {
    /// Nil if it exceeds `Int.max`, which takes billions of similar rows.
    private(set) var value: Int? = 0

    /// Adds the pairs between two sets of rows.
    mutating func add(_ a: Int, times b: Int) {
        guard let value else { return }
        self.value = Int(exactly: Int128(value) + Int128(a) * Int128(b))
    }

    /// Adds the pairs within one set of rows.
    mutating func add(within rows: Int) { add(rows / 2, times: rows.isMultiple(of: 2) ? rows - 1 : rows) }

    mutating func merge(_ other: RowPairCount) {
        if let pairs = other.value { add(pairs, times: 1) } else { value = nil }
    }
}
