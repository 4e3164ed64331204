/// Copies short cells from scattered places into a text column.
enum GatheredCells {
    /// A cell is copied fastest if the text has this many bytes from its start on.
    static var padding: Int { 16 }

    /// - Parameters:
    ///   - maxLength: At least the length of all cells together.
    ///   - range: The place of each cell in `text`.
    /// - Returns: Whether any cell is empty.
    @inline(__always) @discardableResult
    static func append(
        _ count: Int, from text: UnsafeRawBufferPointer, maxLength: Int, to bytes: inout [UInt8],
        _ offsets: inout CellOffsets, _ range: (Int) -> Range<Int>
    ) -> Bool {
        let source = text.baseAddress!
        let target = UnsafeMutableRawPointer.allocate(byteCount: maxLength + padding, alignment: 1)
        defer { target.deallocate() }
        let start = bytes.count
        var length = 0
        var shortest = Int.max
        offsets.append(count: count) { row in
            let cell = range(row)
            let size = cell.upperBound &- cell.lowerBound
            // Copying a fixed length takes one instruction. The next cell overwrites the excess.
            if size <= padding, cell.lowerBound &+ padding <= text.count {
                let vector = source.loadUnaligned(fromByteOffset: cell.lowerBound, as: SIMD16<UInt8>.self)
                target.storeBytes(of: vector, toByteOffset: length, as: SIMD16<UInt8>.self)
            } else {
                (target + length).copyMemory(from: source + cell.lowerBound, byteCount: size)
            }
            shortest = min(shortest, size)
            length &+= size
            return start &+ length
        }
        bytes += UnsafeRawBufferPointer(start: target, count: length)
        return shortest == 0
    }
}
