internal import CByteScans

extension UnsafeRawBufferPointer {
    /// The number of Unicode scalars, if this is UTF-8.
    package var scalarCount: Int { scan_scalar_count(baseAddress, count) }

    package var asciiLetterCount: Int { scan_ascii_letter_count(baseAddress, count) }

    /// Calls `body` with each run of ASCII letters, digits, underscores and bytes that are not ASCII.
    @inlinable @inline(__always)
    package func forEachRunOfWordBytes(from first: Int = 0, _ body: (Range<Int>) -> Void) {
        var block = first
        // The start of a run that began in an earlier block.
        var openRun: Int?
        while block <= count {
            let mask = wordBytes(at: block)
            let previous = mask &<< 1 | (openRun == nil ? 0 : 1)
            var starts = mask & ~previous
            var ends = ~mask & previous
            while ends != 0 {
                let start = openRun ?? block &+ starts.trailingZeroBitCount
                if openRun == nil { starts &= starts &- 1 }
                openRun = nil
                body(Range(uncheckedBounds: (start, block &+ ends.trailingZeroBitCount)))
                ends &= ends &- 1
            }
            if starts != 0 { openRun = block &+ starts.trailingZeroBitCount }
            block &+= 64
        }
    }

    @usableFromInline
    func wordBytes(at offset: Int) -> UInt64 {
        // The last block reaches back, so that it is still whole vectors.
        let start = Swift.max(0, Swift.min(offset, count - 64))
        return scan_word_bytes(baseAddress?.advanced(by: start), Swift.min(64, count)) >> (offset - start)
    }
}
