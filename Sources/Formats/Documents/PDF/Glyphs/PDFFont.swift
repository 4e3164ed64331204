internal import CPDFium
internal import Foundation

/// Decides which characters the glyphs of a font show, from how one page uses the font.
struct PDFFont {
    /// TeX prints © as this around a c.
    static let ring = "◯"

    /// The ligatures of TeX's encodings OT1 and T1, whose bitmap fonts name no characters.
    private static let texLigatures: [UInt32: String] = [
        0x0B: "ff", 0x0C: "fi", 0x0D: "fl", 0x0E: "ffi", 0x0F: "ffl",
        0x1B: "ff", 0x1C: "fi", 0x1D: "fl", 0x1E: "ffi", 0x1F: "ffl",
    ]

    private let symbols: SymbolFont?
    private let isTeXSymbols: Bool
    private var rightToLeft = 0
    private var glyphs = 0
    private var unmapped = 0
    private var unmappedVowels = 0

    init(_ handle: FPDF_FONT?) {
        var name = [UInt8](repeating: 0, count: 128)
        FPDFFont_GetBaseFontName(handle, &name, name.count)
        isTeXSymbols = name.contains("CMSY".utf8)
        symbols = SymbolFont(name: String(decoding: name.prefix { $0 != 0 }, as: UTF8.self))
    }

    /// Whether glyphs without a character may be reported as mapped. While PDFium reverses right-to-left text, it takes
    /// the numbers of some for characters.
    var hasHiddenGaps: Bool { unmapped > 0 && rightToLeft * 2 > glyphs }

    mutating func count(_ code: UInt32, isMapped: Bool) {
        glyphs += 1
        if Unicode.Scalar(code)?.isRightToLeft == true { rightToLeft += 1 }
        guard !isMapped else { return }
        unmapped += 1
        if "aeiou".utf8.contains(UInt8(clamping: code)) { unmappedVowels += 1 }
    }

    /// Returns nil if the glyph's text cannot be recovered.
    ///
    /// - Parameter code: A Unicode scalar if `isMapped`, or else the glyph's code in the font.
    func text(of code: UInt32, isMapped: Bool) -> String? {
        if isTeXSymbols, code == 0x0D { return Self.ring }
        if !isMapped {
            // A font that names no characters often follows ASCII. In any other, the code is an arbitrary number.
            guard unmapped * 2 > glyphs, symbols == nil else { return nil }
            if unmappedVowels * 4 > unmapped, let ligature = Self.texLigatures[code] { return ligature }
        }
        guard let scalar = Unicode.Scalar(code) else { return nil }
        switch code {
        case ..<0x20, 0x7F...0x9F, 0xFFFD...0xFFFF: return nil
        case 0x20 where hasHiddenGaps, 0x100...0x52F where hasHiddenGaps: return nil
        case SymbolFont.privateCodes: return String(symbols?.character(for: scalar) ?? scalar)
        // These have no letters, whatever encoding the file declares.
        case ...0xFF where symbols == .wingdings || symbols == .wingdings2:
            return String(symbols?.character(for: scalar) ?? scalar)
        // Radicals that share a glyph with an ideograph, ligatures, and the joined forms of Arabic letters.
        case 0x2F00...0x2FD5, 0xFB00...0xFDEF, 0xFDF2, 0xFE70...0xFEFC:
            return String(String(scalar).precomposedStringWithCompatibilityMapping.unicodeScalars.drop { $0 == " " })
        case 0xFE19: return "…"
        // The vertical forms of full-width punctuation.
        case 0xFE10...0xFE18, 0xFE31...0xFE48:
            let plain = String(scalar).precomposedStringWithCompatibilityMapping.unicodeScalars.first ?? scalar
            return String(plain.isASCII ? Unicode.Scalar(plain.value + 0xFEE0) ?? plain : plain)
        default: return String(scalar)
        }
    }
}
