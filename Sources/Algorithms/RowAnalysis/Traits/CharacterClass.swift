internal import CoreAlgorithms
package import QuorumCore

/// Small or accented Latin letters, capitals, digits, the letters of another script, symbols, or one other character.
package struct CharacterClass: Sendable {
    /// Has at most 22 bits. It is a Unicode scalar, or beyond all of them for a script.
    let code: UInt32
    private let example: Unicode.Scalar

    private static let symbols: UInt32 = 0x263A
    private static let firstScript: UInt32 = 1 << 21

    init(_ scalar: Unicode.Scalar) {
        example = scalar
        let properties = scalar.properties
        if properties.numericType == .decimal {
            code = UInt32(UInt8(ascii: "0"))
        } else if !properties.isAlphabetic, properties.generalCategory != .nonspacingMark {
            code = properties.generalCategory == .otherSymbol && scalar != "\u{FFFD}" ? Self.symbols : scalar.value
        } else if scalar.value < 0x370 || Self.script(of: scalar) == "LATIN" {
            code = ((properties.isUppercase ? "A" : scalar.isASCII ? "a" : "é") as Unicode.Scalar).value
        } else {
            code = Self.firstScript | UInt32(Array(Self.script(of: scalar).utf8).digest >> 43)
        }
    }

    var isLetter: Bool { code >= Self.firstScript || code | 0x20 == UInt8(ascii: "a") || code == 0xE9 }
    var isDigit: Bool { code == UInt8(ascii: "0") }
    /// Chinese and Japanese have no spaces, so each character counts as a word.
    var standsAlone: Bool { (0x3040...0x30FF).contains(example.value) || (0x3400...0x9FFF).contains(example.value) }

    package var phrase: Message {
        if code >= Self.firstScript {
            let script = Self.script(of: example)
            let name = script.prefix(1) + script.dropFirst().lowercased()
            return script == "CJK" ? "Chinese script" : "\(name) script"
        }
        let digits = String(code, radix: 16, uppercase: true)
        let codePoint = "U+" + String(repeating: "0", count: max(0, 4 - digits.count)) + digits
        return switch Unicode.Scalar(code)! {
        case "a": "a small letter"
        case "é": "an accented letter"
        case "A": "a capital"
        case "0": "a digit"
        case " ": "a space"
        case "\n": "a line break"
        case "\r": "a carriage return"
        case "\t": "a tab"
        case _ where code == Self.symbols: "a symbol or emoji"
        case let other where other.properties.isGraphemeBase && !other.properties.isWhitespace:
            "'\(String(other), as: .subject)'"
        default: "the invisible character \(codePoint, as: .subject)"
        }
    }

    /// Unicode's names of letters begin with their script.
    private static func script(of scalar: Unicode.Scalar) -> Substring {
        scalar.properties.name?.prefix { $0 != " " } ?? "OTHER"
    }
}

extension [UInt8] {
    var digest: UInt64 { withUnsafeBytes { ByteHash.hash($0, seed: 0) } }
}
