/// A font that shows symbols in the place of letters, so that `m` in the font Symbol is `μ`.
enum SymbolFont {
    case symbol, wingdings, wingdings2, zapfDingbats
    /// A font of pictures whose characters are not known.
    case other

    /// Adobe's encoding of the codes 0x20 to 0x7E and 0xA1 to 0xFE.
    private static let symbols = Dictionary(
        uniqueKeysWithValues: zip(
            [0x20...0x7E, 0xA1...0xFE as ClosedRange<UInt32>].joined(),
            """
             !∀#∃%&∋()∗+,−./0123456789:;<=>?≅ΑΒΧΔΕΦΓΗΙϑΚΛΜΝΟΠΘΡΣΤΥςΩΞΨΖ[∴]⊥_‾αβχδεφγηιϕκλμνοπθρστυϖωξψζ{|}∼\
            ϒ′≤⁄∞ƒ♣♦♥♠↔←↑→↓°±″≥×∝∂•÷≠≡≈…⏐⎯↵ℵℑℜ℘⊗⊕∅∩∪⊃⊇⊄⊂⊆∈∉∠∇®©™∏√⋅¬∧∨⇔⇐⇑⇒⇓\
            ◊⟨®©™∑⎛⎜⎝⎡⎢⎣⎧⎨⎩⎪\u{FFFD}⟩∫⌠⎮⌡⎞⎟⎠⎤⎥⎦⎫⎬⎭
            """.unicodeScalars))
    /// The pictures that occur in running text: bullets, boxes, ticks, arrows and what Word's AutoCorrect inserts.
    private static let pictures: [SymbolFont: [UInt32: Unicode.Scalar]] = [
        .wingdings: [
            0x22: "✂", 0x28: "☎", 0x2A: "✉", 0x43: "👍", 0x44: "👎", 0x45: "☜", 0x46: "☞", 0x4A: "☺", 0x4B: "😐",
            0x4C: "☹", 0x6C: "●", 0x6D: "❍", 0x6E: "■", 0x6F: "□", 0x70: "□", 0x71: "❑", 0x72: "❒", 0x75: "◆",
            0x76: "❖", 0x77: "⬥", 0x78: "☒", 0x9F: "•", 0xA1: "○", 0xA7: "▪", 0xA8: "☐", 0xAB: "★", 0xD8: "➢",
            0xDF: "←", 0xE0: "→", 0xE1: "↑", 0xE2: "↓", 0xE7: "←", 0xE8: "→", 0xE9: "↑", 0xEA: "↓", 0xEF: "⇦",
            0xF0: "⇨", 0xF1: "⇧", 0xF2: "⇩", 0xF3: "⬄", 0xFB: "✗", 0xFC: "✓", 0xFD: "☒", 0xFE: "☑",
        ],
        .wingdings2: [0x4F: "✗", 0x50: "✓", 0x51: "☒", 0x52: "☑", 0x53: "☒", 0x54: "☒", 0x97: "•", 0xA3: "☐"],
        .zapfDingbats: [0x33: "✓", 0x34: "✔", 0x37: "✗", 0x38: "✘", 0x48: "★", 0x6C: "●", 0x6E: "■", 0x75: "◆"],
    ]
    /// Windows moves the codes of these fonts into the private use area.
    static let privateCodes: ClosedRange<UInt32> = 0xF020...0xF0FF

    /// Fails for an ordinary font. The name may be that of a subset in a PDF, such as `ABCDEF+Wingdings-Regular`.
    init?(name: some StringProtocol) {
        let family = name.split(separator: "+").last?.prefix { $0 != "-" && $0 != "," }
        switch family?.lowercased().filter({ $0.isLetter || $0.isNumber }) {
        case "symbol", "symbolmt", "symbolps", "standardsymbolsl", "standardsymbolsps": self = .symbol
        case "wingdings": self = .wingdings
        case "wingdings2": self = .wingdings2
        case "zapfdingbats", "itczapfdingbats", "monotypesorts": self = .zapfDingbats
        case "wingdings3", "webdings", "marlett", "mtextra", "bookshelfsymbol7": self = .other
        default: return nil
        }
    }

    /// The character that the font shows for this one, or U+FFFD if that is not known.
    func character(for stored: Unicode.Scalar) -> Unicode.Scalar {
        let code = Self.privateCodes.contains(stored.value) ? stored.value & 0xFF : stored.value
        guard code <= 0xFF, !stored.properties.isWhitespace else { return stored }
        return code == 0x20 ? " " : (self == .symbol ? Self.symbols[code] : Self.pictures[self]?[code]) ?? "\u{FFFD}"
    }

    func text(for utf8: some Collection<UInt8>) -> String {
        String(String.UnicodeScalarView(String(decoding: utf8, as: UTF8.self).unicodeScalars.map(character)))
    }
}
