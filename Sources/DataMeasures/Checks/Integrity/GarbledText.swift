/// The first garbled or invisible character of a text, in a form that a reader can see.
struct GarbledText {
    /// The character or characters, such as `Ã©`, or `<U+200B>` for an invisible one.
    let characters: String
    /// An excerpt around the characters, in which the invisible ones are written in the same way.
    let quote: String

    /// Returns nil if the text has no such character.
    init?(_ text: String) {
        let bytes = Array(text.utf8)
        guard let range = bytes.withUnsafeBytes(CellText.firstGarbledRange) else { return nil }
        characters = String(decoding: bytes[range], as: UTF8.self).unicodeScalars.map(Self.spelling).joined()
        let spelled = bytes.replacing(bytes[range], with: characters.utf8)
        quote = Excerpt.of(String(decoding: spelled, as: UTF8.self), around: characters)
    }

    /// Terminal reports print U+FFFD for any control character, so that character needs its code point too.
    private static func spelling(of scalar: Unicode.Scalar) -> String {
        let isInvisible = [.control, .format, .spaceSeparator].contains(scalar.properties.generalCategory)
        guard isInvisible || scalar == "\u{FFFD}" else { return String(scalar) }
        let digits = String(scalar.value, radix: 16, uppercase: true)
        return "<U+\(String(repeating: "0", count: max(0, 4 - digits.count)))\(digits)>"
    }
}
