public import CoreAlgorithms
internal import Glibc

/// A borrowed view of a text column's cells, valid only inside `withCells`.
///
/// A cell is valid only until another one is read through the same view, because the column may be composed.
@usableFromInline
package struct CellBytes {
    @usableFromInline let bytes: UnsafeRawBufferPointer
    /// The two parts of `CellOffsets`.
    @usableFromInline let low: UnsafeBufferPointer<UInt32>
    @usableFromInline let wraps: UnsafeBufferPointer<Int>
    /// Unmanaged, so that copying a view costs no reference counting.
    @usableFromInline let composer: Unmanaged<AnyObject>?

    @inlinable
    init(
        bytes: UnsafeRawBufferPointer, low: UnsafeBufferPointer<UInt32>, wraps: UnsafeBufferPointer<Int>,
        composer: AnyObject?
    ) {
        self.bytes = bytes
        self.low = low
        self.wraps = wraps
        self.composer = composer.map(Unmanaged.passUnretained)
    }

    @inlinable @inline(__always)
    func range(_ row: Int) -> Range<Int> {
        guard !wraps.isEmpty else { return Range(uncheckedBounds: (Int(low[row]), Int(low[row &+ 1]))) }
        return CellOffsets.offset(
            low[row], at: row, wraps: wraps)..<CellOffsets.offset(low[row + 1], at: row + 1, wraps: wraps)
    }

    @inlinable @inline(__always)
    package subscript(row: Int) -> UnsafeRawBufferPointer {
        composer == nil ? UnsafeRawBufferPointer(rebasing: bytes[range(row)]) : composed(row)
    }

    /// A word that identifies a cell of up to seven bytes: its bytes, with its length in the highest one.
    @inlinable @inline(__always)
    package func shortKey(_ row: Int) -> UInt64? {
        let range = range(row)
        guard case let count = range.upperBound &- range.lowerBound, count < 8 else { return nil }
        let chunk = composer == nil ? ByteChunk(bytes, in: range) : ByteChunk(composed(row), in: 0..<count)
        return chunk.bits | UInt64(truncatingIfNeeded: count) &<< 56
    }

    /// Passes the `shortKey` of each row to `body`, until that returns false. It may stop at any earlier row.
    ///
    /// - Returns: The first row that was not accepted.
    @inlinable @inline(__always)
    package func readShortKeys(_ rows: Range<Int>, while body: (_ row: Int, _ key: UInt64) -> Bool) -> Int {
        guard composer == nil, wraps.isEmpty, let text = bytes.baseAddress else { return rows.lowerBound }
        let low = low
        let last = bytes.count - 8
        for row in rows {
            let count = UInt64(low[row &+ 1] &- low[row])
            guard count < 8, Int(low[row]) <= last else { return row }
            let chunk = UInt64(littleEndian: text.loadUnaligned(fromByteOffset: Int(low[row]), as: UInt64.self))
            guard body(row, chunk & ~(.max &<< (8 &* count)) | count &<< 56) else { return row }
        }
        return rows.upperBound
    }

    /// A cell whose neighbours will not be read.
    package subscript(scattered row: Int) -> UnsafeRawBufferPointer {
        if composer == nil { bytes.prefetch(range(row)) } else { cellComposer.texts.prefetch(row) }
        return self[row]
    }

    @usableFromInline
    func composed(_ row: Int) -> UnsafeRawBufferPointer {
        cellComposer.cell(row, byteCount: range(row).count)
    }

    private var cellComposer: CellComposer { unsafeDowncast(composer!.takeUnretainedValue(), to: CellComposer.self) }
}

extension UTF8Column {
    @inlinable package func withCells<Result>(_ body: (CellBytes) -> Result) -> Result {
        let composer = composition == nil ? nil : makeComposer()
        defer { withExtendedLifetime(composer) {} }
        return stored.withUnsafeBytes { bytes in
            bounds.low.withUnsafeBufferPointer { low in
                bounds.wraps.withUnsafeBufferPointer {
                    body(CellBytes(bytes: bytes, low: low, wraps: $0, composer: composer))
                }
            }
        }
    }

    @usableFromInline func makeComposer() -> AnyObject { CellComposer(composition!.texts) }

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
