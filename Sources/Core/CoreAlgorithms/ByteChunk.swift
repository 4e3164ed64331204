/// Eight bytes of text that are tested at once (SWAR). A *mask* has the high bit set in each byte that matches.
@usableFromInline
package struct ByteChunk {
    /// The first byte is the lowest.
    @usableFromInline package let bits: UInt64

    @inlinable @inline(__always)
    package init(bits: UInt64) { self.bits = bits }

    /// - Precondition: `text` has eight bytes from `offset` on.
    @inlinable @inline(__always)
    package init(_ text: UnsafeRawBufferPointer, at offset: Int) {
        bits = UInt64(littleEndian: text.loadUnaligned(fromByteOffset: offset, as: UInt64.self))
    }

    /// The first bytes of a range of `text`, followed by zeros if it has fewer than eight.
    @inlinable @inline(__always)
    package init(_ text: UnsafeRawBufferPointer, in range: Range<Int>) {
        let count = Swift.min(8, range.upperBound &- range.lowerBound)
        var bits: UInt64 = 0
        if range.lowerBound &+ 8 <= text.count {
            // One shift could not move all 64 bits.
            let half = UInt64(truncatingIfNeeded: 4 &* count)
            bits = ByteChunk(text, at: range.lowerBound).bits & ~((UInt64.max &<< half) &<< half)
        } else if range.upperBound >= 8 {
            bits = ByteChunk(text, at: range.upperBound &- 8).bits >> (64 &- 8 &* count)
        } else {
            for offset in 0..<count { bits |= UInt64(text[range.lowerBound &+ offset]) &<< (8 &* offset) }
        }
        self.bits = bits
    }

    /// The mask of the ASCII characters from `first` to `last`.
    @inlinable @inline(__always)
    package func matches(_ first: Unicode.Scalar, _ last: Unicode.Scalar) -> UInt64 {
        let low = bits & 0x7F7F_7F7F_7F7F_7F7F
        let ones = 0x0101_0101_0101_0101 as UInt64
        let fromFirst = low &+ ones &* UInt64(0x80 &- first.value)
        let aboveLast = low &+ ones &* UInt64(0x7F &- last.value)
        return fromFirst & ~aboveLast & ~bits & 0x8080_8080_8080_8080
    }

    @inlinable @inline(__always)
    package func matches(_ character: Unicode.Scalar) -> UInt64 { matches(character, character) }

    @inlinable @inline(__always)
    package var nonASCII: UInt64 { bits & 0x8080_8080_8080_8080 }

    /// The chunk with A to Z in lower case.
    @inlinable @inline(__always)
    package var lowercased: ByteChunk { ByteChunk(bits: bits | matches("A", "Z") &>> 2) }

    /// The number of bytes before the first match, which is 8 if there is none. The mask may have been inverted.
    @inlinable @inline(__always)
    package static func count(before mask: UInt64) -> Int { (mask & 0x8080_8080_8080_8080).trailingZeroBitCount &>> 3 }
}

extension UnsafeRawBufferPointer {
    /// The offset of the first byte from `start` on that `mask` matches, or else the end.
    @inlinable @inline(__always)
    package func offset(from start: Int, ofFirst mask: (ByteChunk) -> UInt64) -> Int {
        var position = start
        while position &+ 8 <= count {
            let skipped = ByteChunk.count(before: mask(ByteChunk(self, at: position)))
            if skipped < 8 { return position &+ skipped }
            position &+= 8
        }
        while position < count, mask(ByteChunk(bits: UInt64(self[position]))) & 0x80 == 0 { position &+= 1 }
        return position
    }

    /// The offset of the first byte from `start` on that is not ASCII, or else the end.
    package func endOfASCII(from start: Int) -> Int { offset(from: start) { $0.nonASCII } }

    /// Decodes the UTF-8 sequence at `position` and moves past it. A byte that starts none yields U+FFFD.
    @inlinable @inline(__always)
    package func nextScalar(at position: inout Int) -> Unicode.Scalar {
        let lead = self[position]
        guard lead &- 0xC2 < 30, position &+ 1 < count, self[position &+ 1] & 0xC0 == 0x80 else {
            return nextScalarOfAnyLength(at: &position)
        }
        position &+= 2
        return Unicode.Scalar(UInt32(lead & 0x1F) &<< 6 | UInt32(self[position &- 1] & 0x3F)).unsafelyUnwrapped
    }

    @usableFromInline
    func nextScalarOfAnyLength(at position: inout Int) -> Unicode.Scalar {
        let start = position
        let lead = self[position]
        position += 1
        let length = (~lead).leadingZeroBitCount
        guard length > 0 else { return Unicode.Scalar(lead) }
        guard (2...4).contains(length), start + length <= count else { return "\u{FFFD}" }
        var value = UInt32(lead) & (0x7F >> UInt32(length))
        for offset in position..<start + length {
            guard self[offset] & 0xC0 == 0x80 else { return "\u{FFFD}" }
            value = value << 6 | UInt32(self[offset] & 0x3F)
        }
        guard let scalar = Unicode.Scalar(value), UTF8.width(scalar) == length else { return "\u{FFFD}" }
        position = start + length
        return scalar
    }
}
