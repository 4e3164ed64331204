internal import QuorumCore

/// ASCII character classes. Wrapping subtraction tests a range in one comparison; setting bit 5 lowercases a letter.
extension UInt8 {
    @inline(__always)
    var isASCIIUppercase: Bool { self &- 0x41 < 26 }

    @inline(__always)
    var isASCIILetter: Bool { (self | 0x20) &- 0x61 < 26 }

    @inline(__always)
    var isASCIIHexDigit: Bool { isASCIIDigit || (self | 0x20) &- 0x61 < 6 }
}
