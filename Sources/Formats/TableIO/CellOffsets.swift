internal import CoreAlgorithms

/// The offsets of a text column's cells, which start at 0 and never decrease.
///
/// Most cells are shorter than an `Int`, so only the low 32 bits are stored, with the few places where those wrap around.
@usableFromInline
package struct CellOffsets: RandomAccessCollection, Sendable {
    @usableFromInline private(set) var low: [UInt32] = [0]
    /// For each multiple of 4 GiB, the first index whose offset reaches it.
    @usableFromInline private(set) var wraps: [Int] = []

    init() {}

    init(_ offsets: [Int]) { append(count: offsets.count - 1) { offsets[$0 + 1] } }

    @inlinable package var startIndex: Int { 0 }
    @inlinable package var endIndex: Int { low.count }

    @inlinable @inline(__always)
    package subscript(index: Int) -> Int {
        wraps.isEmpty
            ? Int(low[index]) : wraps.withUnsafeBufferPointer { Self.offset(low[index], at: index, wraps: $0) }
    }

    @usableFromInline @inline(never)
    static func offset(_ low: UInt32, at index: Int, wraps: UnsafeBufferPointer<Int>) -> Int {
        wraps.count(where: { $0 <= index }) << 32 | Int(low)
    }

    mutating func reserveCapacity(_ count: Int) { low.reserveLargeCapacity(count) }

    mutating func append(_ offset: Int) {
        while wraps.count < offset >> 32 { wraps.append(low.count) }
        low.append(UInt32(truncatingIfNeeded: offset))
    }

    /// - Parameter offset: Called once for each of `0..<count`, in order.
    @inline(__always)
    mutating func append(count: Int, _ offset: (Int) -> Int) {
        let start = low.count
        var passed = wraps.count
        let more = [UInt32].tabulating(count) { index in
            let next = offset(index)
            while passed < next >> 32 {
                wraps.append(start + index)
                passed += 1
            }
            return UInt32(truncatingIfNeeded: next)
        }
        low += more
    }

    mutating func removeLast(_ count: Int = 1) {
        low.removeLast(count)
        wraps.removeAll { [end = low.count] in $0 >= end }
    }
}
