internal import CoreAlgorithms

/// A row, and a row of the streamed split that resembles it.
package struct Twin: Sendable {
    /// The ordinals of the two rows.
    package let row: Int
    package let twinRow: Int
    /// Hashes of the two rows. They are the same only if the rows are equal.
    package let content: UInt64
    package let twinContent: UInt64
    /// The twin's distance over that of the fifth nearest row. It is small if the twin stands alone.
    package let closeness: Double
    /// For a table, the column in which a twin differs, if there is a twin that differs in no other.
    package let editedColumn: Int?
    /// How near other rows must be to count as twins too.
    package var radius: TwinRadius

    package var isEqual: Bool { content == twinContent }
}

/// The largest rank that a twin may have, in any of the `TwinRanking`s. By default only equal rows lie within it.
package struct TwinRadius: Sendable {
    private var ranks = SIMD4<Int32>.zero

    subscript(ranking: TwinRanking) -> Int {
        get { Int(ranks[ranking.rawValue]) }
        set { ranks[ranking.rawValue] = Int32(newValue) }
    }

    mutating func widen(to other: TwinRadius) { ranks = pointwiseMax(ranks, other.ranks) }
}

extension [Twin] {
    /// Puts altered copies before equal rows, and the closest first.
    package func sortedForReport() -> [Twin] {
        sorted {
            ($0.isEqual ? 1 : 0, $0.closeness, $0.content, $0.row) < (
                $1.isEqual ? 1 : 0, $1.closeness, $1.content, $1.row
            )
        }
    }

    /// Keeps one twin for each pair of contents, although two rows are usually each other's twin.
    package func distinctPairs() -> [Twin] {
        var seen = KeyNumbers(capacity: count)
        return (filter { $0.content < $0.twinContent } + filter { $0.content > $0.twinContent }).filter { twin in
            let known = seen.count
            return seen.insert(
                ByteHash.hash(
                    word: Swift.min(twin.content, twin.twinContent), seed: Swift.max(twin.content, twin.twinContent)))
                == known
        }
    }
}
