internal import Glibc
internal import Synchronization

/// What normalising and tokenising need to know about a Unicode scalar.
///
/// The standard library searches a table for each property, so the traits of a scalar are looked up only once.
package struct ScalarTraits {
    enum Kind: UInt32 {
        case separator, whitespace, word
        /// A letter of a script without spaces between words. It counts as a whole word.
        case unspaced
        /// A Tibetan letter. Tibetan delimits syllables rather than words, so each syllable counts as a word.
        case syllabic
    }

    private static var kindShift: UInt32 { 24 }
    private static var unstableFlag: UInt32 { 1 << 21 }
    private static var alphabeticFlag: UInt32 { 1 << 22 }
    private static var casedFlag: UInt32 { 1 << 23 }
    /// The `bits` of each scalar, or 0 before it is first seen. Only the pages in use take memory.
    private nonisolated(unsafe) static let known = calloc(0x110000, 4).assumingMemoryBound(to: Atomic<UInt32>.self)

    /// The lowercase scalar in the low 21 bits, then the flags and the kind.
    private let bits: UInt32

    @inline(__always)
    package init(_ scalar: Unicode.Scalar) {
        let known = Self.known[Int(scalar.value)].load(ordering: .relaxed)
        bits = known != 0 ? known : Self.lookUp(scalar)
    }

    @inline(never)
    private static func lookUp(_ scalar: Unicode.Scalar) -> UInt32 {
        let lowercase = scalar.properties.lowercaseMapping.unicodeScalars.first!
        let flags =
            (mayChangeUnderNFC(scalar) ? unstableFlag : 0) | (scalar.properties.isAlphabetic ? alphabeticFlag : 0)
            | (lowercase != scalar ? casedFlag : 0)
        let bits = lowercase.value | flags | kind(of: scalar).rawValue << kindShift
        known[Int(scalar.value)].store(bits, ordering: .relaxed)
        return bits
    }

    var kind: Kind { Kind(rawValue: bits >> Self.kindShift)! }
    /// Whether NFC may change the scalar or compose it with the previous one.
    var isUnstable: Bool { bits & Self.unstableFlag != 0 }
    package var isAlphabetic: Bool { bits & Self.alphabeticFlag != 0 }
    /// Whether the scalar is its own lower case, and NFC keeps it.
    var isNormalised: Bool { bits & (Self.casedFlag | Self.unstableFlag) == 0 }

    /// Calls `body` with each byte of the scalar's lower case, which is at most half as long again.
    @inline(__always)
    func forEachLowercaseByte(of scalar: Unicode.Scalar, _ body: (UInt8) -> Void) {
        for byte in UTF8.encode(Unicode.Scalar(bits & 0x1F_FFFF)!)! { body(byte) }
        // Only İ has two scalars in lower case.
        if scalar == "\u{130}" { for byte in "\u{307}".utf8 { body(byte) } }
    }

    private static func kind(of scalar: Unicode.Scalar) -> Kind {
        switch scalar.properties.generalCategory {
        case .uppercaseLetter, .lowercaseLetter, .titlecaseLetter, .modifierLetter, .otherLetter, .decimalNumber,
            .letterNumber, .otherNumber, .connectorPunctuation:
            isUnspaced(scalar.value) ? .unspaced : isTibetan(scalar.value) ? .syllabic : .word
        case .nonspacingMark, .spacingMark, .enclosingMark: .word
        default: scalar.properties.isWhitespace ? .whitespace : .separator
        }
    }

    private static func isUnspaced(_ value: UInt32) -> Bool {
        switch value {
        case 0x0E00..<0x0F00, 0x1000..<0x10A0, 0x1780..<0x1800: true  // Thai and Lao, Myanmar, Khmer
        case 0x3040..<0x3100: true  // kana
        case 0x3400..<0x4DC0, 0x4E00..<0xA000, 0xF900..<0xFB00, 0x20000..<0x40000: true  // Han
        default: false
        }
    }

    private static func isTibetan(_ value: UInt32) -> Bool { (0x0F00..<0x1000).contains(value) }

    private static func mayChangeUnderNFC(_ scalar: Unicode.Scalar) -> Bool {
        let (properties, hangulJamo) = (scalar.properties, 0x1100..<0x1200 as Range<UInt32>)
        switch properties.generalCategory {
        case .nonspacingMark, .spacingMark: return !properties.isVariationSelector
        default: return properties.isFullCompositionExclusion || hangulJamo.contains(scalar.value)
        }
    }
}
