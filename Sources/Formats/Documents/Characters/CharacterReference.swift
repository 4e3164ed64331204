internal import CMarkdown

/// An HTML character reference, such as `&eacute;`, `&#233;` or `&#xE9;`.
package struct CharacterReference {
    /// The length of the reference in bytes.
    package let length: Int
    package let text: String

    /// The longest name is `CounterClockwiseContourIntegral`.
    private static let maxLength = 33

    /// HTML reads the references 128 to 159 as Windows-1252.
    private static let windowsCharacters = Array(
        "€\u{81}‚ƒ„…†‡ˆ‰Š‹Œ\u{8D}Ž\u{8F}\u{90}‘’“”•–—˜™š›œ\u{9D}žŸ".unicodeScalars)

    /// Reads the reference that `bytes` begin with. Fails if there is none.
    package init?(_ bytes: ArraySlice<UInt8>) {
        guard bytes.first == UInt8(ascii: "&"),
            let end = bytes.prefix(Self.maxLength).firstIndex(of: UInt8(ascii: ";"))
        else { return nil }
        let name = String(decoding: bytes[(bytes.startIndex + 1)..<end], as: UTF8.self)
        guard let text = name.hasPrefix("#") ? Self.numbered(name.dropFirst()) : Self.named(name) else { return nil }
        (length, self.text) = (end + 1 - bytes.startIndex, text)
    }

    private static func numbered(_ digits: Substring) -> String? {
        let isHexadecimal = digits.first == "x" || digits.first == "X"
        guard let value = UInt32(digits.dropFirst(isHexadecimal ? 1 : 0), radix: isHexadecimal ? 16 : 10) else {
            return nil
        }
        if (128...159).contains(value) { return String(windowsCharacters[Int(value) - 128]) }
        return String(value == 0 ? "\u{FFFD}" : Unicode.Scalar(value) ?? "\u{FFFD}")
    }

    private static func named(_ name: String) -> String? {
        guard !name.isEmpty, name.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber) }) else { return nil }
        var utf8 = [CChar](repeating: 0, count: 8)
        let count = markdown_entity("&\(name);", name.utf8.count + 2, &utf8, 8)
        return count == 0 ? nil : String(decoding: utf8[..<count].map(UInt8.init(bitPattern:)), as: UTF8.self)
    }
}
