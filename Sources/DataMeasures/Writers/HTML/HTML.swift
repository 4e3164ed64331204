internal import QuorumCore

/// A fragment of HTML or SVG. String literals are markup, and interpolated strings are escaped.
///
///     let items = notes.map { note -> HTML in "<li>\(note)</li>" }
///     let list: HTML = "<ul>\(items)</ul>"
struct HTML: ExpressibleByStringInterpolation {
    let bytes: [UInt8]

    /// Wraps bytes without escaping them. They must never come from a dataset.
    init(trusted bytes: [UInt8]) { self.bytes = bytes }

    init(stringLiteral markup: StaticString) { bytes = markup.withUTF8Buffer { Array($0) } }

    init(stringInterpolation: StringInterpolation) { bytes = stringInterpolation.bytes }

    struct StringInterpolation: StringInterpolationProtocol {
        fileprivate var bytes: [UInt8] = []

        init(literalCapacity: Int, interpolationCount: Int) { bytes.reserveCapacity(literalCapacity) }

        mutating func appendLiteral(_ markup: StaticString) { markup.withUTF8Buffer { bytes += $0 } }

        mutating func appendInterpolation(_ number: Int) { bytes += String(number).utf8 }

        mutating func appendInterpolation(_ fragment: HTML?) { bytes += fragment?.bytes ?? [] }

        /// Appends fragments on separate lines.
        mutating func appendInterpolation(_ fragments: [HTML]) {
            for (index, fragment) in fragments.enumerated() {
                if index > 0 { appendLiteral("\n") }
                bytes += fragment.bytes
            }
        }

        /// Appends text, escaped for use in element content or a quoted attribute.
        mutating func appendInterpolation(_ text: String) {
            for byte in text.utf8 {
                if let entity = XMLEscaping.attribute.entity(for: byte) {
                    bytes += entity.utf8
                    continue
                }
                switch byte {
                case UInt8(ascii: "'"): appendLiteral("&#39;")
                case 0x09, 0x0A, 0x0D: bytes.append(byte)
                // HTML allows no other control characters.
                case ..<0x20, 0x7F: appendLiteral("\u{FFFD}")
                default: bytes.append(byte)
                }
            }
        }
    }
}
