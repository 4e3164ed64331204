/// Puts the letters of Arabic ligatures in order.
///
/// PDFium reverses them if the font lists the letters, but not if it names the ligature's own character, and does not
/// say which it did. Some letters can only end a ligature, which decides those ligatures and the rest of their font.
enum ArabicLigatures {
    /// The letters that do not join the next one.
    private static let finalLetters = Set("اأإآٱدذرزژڈڑوؤةىے".unicodeScalars)

    static func order(_ ligatures: Set<Int>, in glyphs: inout [PDFGlyph]) {
        for indices in Dictionary(grouping: ligatures, by: { glyphs[$0].run.font }).values {
            let known = indices.compactMap { isReversed(glyphs[$0].text) }
            let isFontReversed = known.count { $0 } * 2 >= known.count
            for index in indices where isReversed(glyphs[index].text) ?? isFontReversed {
                glyphs[index].text = String(glyphs[index].text.reversed())
            }
        }
    }

    private static func isReversed(_ text: String) -> Bool? {
        // Fonts have one glyph for each of these words, although not all of their letters join.
        for word in ["الله", "لله", "ريال", "ریال"] where text == word || text == String(word.reversed()) {
            return text != word
        }
        let ends = [text.unicodeScalars.first, text.unicodeScalars.last].map { $0.map(finalLetters.contains) }
        return ends[0] == ends[1] ? nil : ends[0]
    }
}
