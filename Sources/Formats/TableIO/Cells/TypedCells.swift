internal import CoreAlgorithms

/// The type and the value of each cell of a column. Every cell is read by itself, so one bad cell does not turn the
/// numbers around it into text.
@usableFromInline
package struct TypedCells: Sendable {
    @usableFromInline
    package enum Kind: UInt8, CaseIterable, BitwiseCopyable, Sendable {
        case null
        /// Empty text, or one of the `nullSpellings` of a `MissingMarker`.
        case marker
        /// Another marker, such as `?`. It counts as missing, but a program that expects a number fails on it.
        case placeholder
        case integer, real, boolean
        /// A time at midnight.
        case date
        case timestamp, text, binary

        /// - Parameter time: In seconds since 1970.
        package init(time: Double) { self = Double(Int(time) / 86_400 * 86_400) == time ? .date : .timestamp }

        @inlinable package var index: Int { Int(unsafeBitCast(self, to: UInt8.self)) }
        @inlinable package var isMissing: Bool { index <= Self.placeholder.index }
        @inlinable package var isNumber: Bool { index == Self.integer.index || index == Self.real.index }
        @inlinable package var isTime: Bool { index == Self.date.index || index == Self.timestamp.index }

        @inlinable package static func == (a: Kind, b: Kind) -> Bool { a.index == b.index }
        @inlinable package static func != (a: Kind, b: Kind) -> Bool { a.index != b.index }
    }

    @usableFromInline package let kinds: [Kind]
    /// The value of each number, boolean or time, in seconds since 1970. Empty if there is none, or `integers` has all.
    @usableFromInline package let reals: [Double]
    /// Empty if `reals` holds every integer exactly.
    @usableFromInline package let integers: [Int64]
    /// The number of cells, by the index of their kind.
    package let counts: [Int]

    package init(kinds: [Kind], reals: [Double] = [], integers: [Int64] = []) {
        self.kinds = kinds
        self.reals = reals
        self.integers = integers
        counts = Array(count: Kind.allCases.count) { counts in
            counts.initialize(repeating: 0)
            kinds.withUnsafeBytes { kinds in
                var row = 0
                while row < kinds.count {
                    let kind = Unicode.Scalar(kinds[row])
                    let end = kinds.offset(from: row) { ~$0.matches(kind) }
                    counts[Int(kind.value)] += end - row
                    row = end
                }
            }
        }
    }

    @inlinable package var count: Int { kinds.count }

    package func count(of kinds: Kind...) -> Int { kinds.reduce(0) { $0 + counts[$1.index] } }

    /// The value of a number, boolean or time.
    @inlinable @inline(__always)
    package func number(_ row: Int) -> Double { reals.isEmpty ? Double(integers[row]) : reals[row] }

    /// The value of an integer or a boolean.
    @inlinable @inline(__always)
    package func integer(_ row: Int) -> Int64 { integers.isEmpty ? Int64(reals[row]) : integers[row] }

    /// The cells of a column, if these are the values of its dictionary.
    package func decoding(_ dictionary: CellDictionary) -> TypedCells { rows(dictionary.codes) }

    func rows(_ rows: [some FixedWidthInteger]) -> TypedCells {
        TypedCells(
            kinds: .tabulating(rows.count) { kinds[Int(rows[$0])] },
            reals: reals.isEmpty ? [] : .tabulating(rows.count) { reals[Int(rows[$0])] },
            integers: integers.isEmpty ? [] : .tabulating(rows.count) { integers[Int(rows[$0])] })
    }
}

/// Keeps a column's typed cells for all copies of the column, once they have been asked for.
package final class TypedCellCache: Sendable {
    private let cells = SleepingMutex<TypedCells?>(nil)

    package var stored: TypedCells? { cells.withLock { $0 } }

    @discardableResult
    package func value(_ compute: () -> TypedCells) -> TypedCells {
        cells.withLock { cells in
            if cells == nil { cells = compute() }
            return cells!
        }
    }
}
