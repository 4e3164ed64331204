internal import MapReduce
package import TableIO

/// The number of a column's cells of each kind.
package struct KindCounts: Mergeable, Equatable, Sendable {
    private var counts: [Int]

    package init(_ cells: Cells) {
        counts = cells.typed.counts
    }

    package mutating func merge(_ other: KindCounts) { counts.merge(other.counts) }

    package subscript(_ kinds: TypedCells.Kind...) -> Int { kinds.reduce(0) { $0 + counts[$1.index] } }

    package var total: Int { counts.reduce(0, +) }

    /// The narrowest type that every cell has, or nil if there are no values, or binary ones.
    package var type: CellType? {
        let values = total - self[.null, .marker, .placeholder]
        guard self[.binary] == 0 else { return nil }
        guard values > 0 else { return self[.placeholder] > 0 ? .string : nil }
        if self[.integer, .real] == values { return self[.real] == 0 ? .integer : .float }
        if self[.date, .timestamp] == values { return self[.timestamp] == 0 ? .date : .timestamp }
        return self[.boolean] == values ? .boolean : .string
    }

    /// In a column of text, `None` and `?` are values.
    package var missing: Int { type == .string ? self[.null] : self[.null, .marker, .placeholder] }
}
