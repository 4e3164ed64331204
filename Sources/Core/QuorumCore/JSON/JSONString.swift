extension [UInt8] {
    /// Appends `text` as a quoted JSON string.
    package mutating func appendJSONString(_ text: String) {
        append(UInt8(ascii: "\""))
        var text = text
        text.withUTF8 { appendEscaped($0) }
        append(UInt8(ascii: "\""))
    }

    /// Copies each run of bytes that needs no escaping in one step.
    private mutating func appendEscaped(_ bytes: UnsafeBufferPointer<UInt8>) {
        var start = 0
        for (index, byte) in bytes.enumerated() where byte.jsonEscapeFlags != 0 {
            append(contentsOf: UnsafeBufferPointer(rebasing: bytes[start..<index]))
            start = index + 1
            switch byte {
            case UInt8(ascii: "\""), UInt8(ascii: "\\"):
                append(UInt8(ascii: "\\"))
                append(byte)
            case UInt8(ascii: "\n"): append(contentsOf: "\\n".utf8)
            case UInt8(ascii: "\r"): append(contentsOf: "\\r".utf8)
            case UInt8(ascii: "\t"): append(contentsOf: "\\t".utf8)
            default: append(contentsOf: "\\u00\(CollectionOfOne(byte).hexadecimal)".utf8)
            }
        }
        append(contentsOf: UnsafeBufferPointer(rebasing: bytes[start...]))
    }
}

extension UnsafeBufferPointer<UInt8> {
    /// Copies the bytes, and returns whether a JSON string can hold them as they are.
    ///
    /// Most names and values are too short to repay a call of `memcpy`, so this checks and copies a word at a time. The
    /// last word overlaps the one before it.
    @inline(__always)
    func copyCheckingIsPlainJSON(to destination: UnsafeMutablePointer<UInt8>) -> Bool {
        guard let source = UnsafeRawPointer(baseAddress) else { return true }
        @inline(__always)
        func copy<Word: FixedWidthInteger & UnsignedInteger & BitwiseCopyable>(_: Word.Type, at offset: Int) -> Word {
            let word = source.loadUnaligned(fromByteOffset: offset, as: Word.self)
            UnsafeMutableRawPointer(destination).storeBytes(of: word, toByteOffset: offset, as: Word.self)
            return word.jsonEscapeFlags
        }
        switch count {
        case 0: return true
        case ..<4:
            return copy(UInt8.self, at: 0) | copy(UInt8.self, at: count / 2) | copy(UInt8.self, at: count - 1) == 0
        case ..<8: return copy(UInt32.self, at: 0) | copy(UInt32.self, at: count - 4) == 0
        default:
            var flags = copy(UInt64.self, at: count - 8)
            for word in 0..<(count - 1) / 8 { flags |= copy(UInt64.self, at: 8 &* word) }
            return flags == 0
        }
    }
}

extension FixedWidthInteger where Self: UnsignedInteger {
    /// Nonzero if any of the bytes must be escaped: a control character, a quote or a backslash.
    @inline(__always)
    fileprivate var jsonEscapeFlags: Self {
        let ones = Self.max / 0xFF
        // Subtracting the limit from a smaller byte sets its high bit.
        func below(_ limit: Self, in word: Self) -> Self { (word &- ones &* limit) & ~word & (ones &* 0x80) }
        func equal(to byte: UInt8) -> Self { below(1, in: self ^ (ones &* Self(truncatingIfNeeded: byte))) }
        return below(0x20, in: self) | equal(to: 0x7F) | equal(to: UInt8(ascii: "\"")) | equal(to: UInt8(ascii: "\\"))
    }
}
