internal import QuorumCore
internal import TableIO

/// How a number or a date is written, as far as a parser would need to be told: `12 mm` differs from `12`, and
/// `31/01/2026` from `2026-01-31`.
package enum Notation {
    /// The unit or the currency; empty if there is none.
    package static func ofNumber(_ cell: UnsafeRawBufferPointer) -> String {
        NumberParser.isNumber(cell) ? "" : LocalisedNumber(cell)?.unit ?? ""
    }

    /// Whether the year comes first, and what follows the first number.
    package static func ofDate(_ cell: UnsafeRawBufferPointer) -> String {
        let text = cell.drop { $0 == UInt8(ascii: " ") }
        let digits = text.prefix(while: \.isASCIIDigit).count
        let separator = text.dropFirst(digits).prefix(1).filter("-/.".utf8.contains)
        return digits > 4 ? "" : (digits == 4 ? "year" : "day") + String(decoding: separator, as: UTF8.self)
    }
}
