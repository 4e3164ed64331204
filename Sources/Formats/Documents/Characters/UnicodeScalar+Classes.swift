/// Classes of characters.
extension Unicode.Scalar {
    /// Whether it belongs to a script that is written without spaces, such as Chinese, Japanese or Thai.
    package var isUnspaced: Bool {
        switch value {
        case 0x0E00...0x0EFF, 0x1000...0x109F, 0x1780...0x17FF, 0x2E80...0x312F, 0x3190...0x9FFF, 0xF900...0xFAFF,
            0xFF00...0xFF9F, 0x20000...0x3FFFF:
            true
        default: false
        }
    }

    var isLetter: Bool { isASCII ? UInt8(value).isLetter : properties.isAlphabetic }

    /// Whether it is printed above or below another character.
    var isNonspacing: Bool { value >= 0x300 && properties.generalCategory == .nonspacingMark }

    /// Whether it belongs to Hebrew, Arabic or one of their neighbours.
    var isRightToLeft: Bool { (0x590...0x8FF).contains(value) }

    /// Whether it belongs to a script of South or Southeast Asia, whose letters combine into syllables.
    var isBrahmic: Bool { (0x900...0x109F).contains(value) || (0x1780...0x17FF).contains(value) }

    /// Whether it is Chinese, Japanese or Korean, and so fills a square.
    var isWide: Bool { isUnspaced && !isBrahmic || (0xAC00...0xD7A3).contains(value) }
}
