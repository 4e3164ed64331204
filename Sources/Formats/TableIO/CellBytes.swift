internal import CoreAlgorithms
internal import Glibc

/// A borrowed view of a text column's cells, valid only inside `withCells`.
@usableFromInline
package struct CellBytes {
    @usableFromInline let bytes: UnsafeRawBufferPointer
    @usableFromInline let offsets: UnsafeBufferPointer<Int>

    @inlinable
    init(bytes: UnsafeRawBufferPointer, offsets: UnsafeBufferPointer<Int>) {
        self.bytes = bytes
        self.offsets = offsets
    }

    @inlinable @inline(__always)
    package subscript(row: Int) -> UnsafeRawBufferPointer {
        UnsafeRawBufferPointer(rebasing: bytes[offsets[row]..<offsets[row + 1]])
    }

    /// A cell whose neighbours will not be read.
    package subscript(scattered row: Int) -> UnsafeRawBufferPointer {
        bytes.prefetch(offsets[row]..<offsets[row + 1])
        return self[row]
    }
}

extension UTF8Column {
    @inlinable package func withCells<Result>(_ body: (CellBytes) -> Result) -> Result {
        bytes.withUnsafeBytes { bytes in
            offsets.withUnsafeBufferPointer { body(CellBytes(bytes: bytes, offsets: $0)) }
        }
    }

    /// Borrows several columns at once, by nesting one `withCells` call per column.
    package static func withCells<Result>(_ columns: [UTF8Column], _ body: ([CellBytes]) -> Result) -> Result {
        func extend(_ cells: [CellBytes]) -> Result {
            guard cells.count < columns.count else { return body(cells) }
            return columns[cells.count].withCells { extend(cells + [$0]) }
        }
        return extend([])
    }
}

extension UnsafeRawBufferPointer {
    @inline(__always)
    package func hasBytes(of other: UnsafeRawBufferPointer) -> Bool {
        count == other.count && (count == 0 || memcmp(baseAddress!, other.baseAddress!, count) == 0)
    }

    /// Whether these bytes sort lexicographically before `other`.
    package func precedes(_ other: [UInt8]) -> Bool {
        other.withUnsafeBytes { other in
            let common = Swift.min(count, other.count)
            let order = common == 0 ? 0 : memcmp(baseAddress!, other.baseAddress!, common)
            return order == 0 ? count < other.count : order < 0
        }
    }
}
