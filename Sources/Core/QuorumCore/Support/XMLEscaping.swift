/// How text is escaped in XML, HTML and WebVTT. Each caller treats the characters that its format forbids.
@usableFromInline
package enum XMLEscaping {
    /// For the content of an element.
    case content
    /// For a value in double quotes. It suits content too.
    case attribute

    package func escaped(_ text: String) -> String {
        var bytes: [UInt8] = []
        bytes.reserveCapacity(text.utf8.count)
        for byte in text.utf8 {
            if let entity = entity(for: byte) { bytes += entity.utf8 } else { bytes.append(byte) }
        }
        return String(decoding: bytes, as: UTF8.self)
    }

    /// Returns the entity that replaces a byte of UTF-8, or nil if the byte is no markup.
    @inlinable
    package func entity(for byte: UInt8) -> String? {
        switch (byte, self) {
        case (UInt8(ascii: "&"), _): "&amp;"
        case (UInt8(ascii: "<"), _): "&lt;"
        case (UInt8(ascii: ">"), _): "&gt;"
        case (UInt8(ascii: "\""), .attribute): "&quot;"
        default: nil
        }
    }
}
