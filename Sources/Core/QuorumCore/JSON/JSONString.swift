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
        for (index, byte) in bytes.enumerated() where byte.jsonEscapeFlag != 0 {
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
    @inline(__always)
    var needsJSONEscapes: Bool { reduce(0) { $0 | $1.jsonEscapeFlag } != 0 }
}

extension UInt8 {
    /// 1 if the byte must be escaped. Without a branch, a loop over it compiles to vector instructions.
    @inline(__always)
    fileprivate var jsonEscapeFlag: UInt8 {
        func flag(_ condition: Bool) -> UInt8 { condition ? 1 : 0 }
        let isControl = flag(self < 0x20) | flag(self == 0x7F)
        return isControl | flag(self == UInt8(ascii: "\"")) | flag(self == UInt8(ascii: "\\"))
    }
}
