/// Finds the sentence ends that UAX #29 misses, mostly because people type what their keyboard has.
///
/// The script of the letters before a mark decides what it means, so most rules need no language.
package enum SentenceMarks {
    /// The marks that end a sentence in any text.
    static let terminators = Set(".!?…。．｡！？؟۔।॥։።፧။".unicodeScalars).union(unlisted)

    /// The full stops of Khmer, Tibetan and biblical Hebrew, and the Greek question mark.
    private static let unlisted = Set("។៕།༎׃\u{37E}".unicodeScalars)
    /// Shorter words before a full stop always count as abbreviations.
    private static let abbreviations: Set<String> = [
        "approx", "bzw", "dept", "etc", "evtl", "fig", "ggf", "inc", "incl", "ltd", "max", "min", "mrs", "prof", "resp",
        "sra", "usw", "vgl", "vol",
    ]

    /// Overwrites each such end in a paragraph with marks that UAX #29 knows. All offsets stay the same.
    ///
    /// - Parameter language: A BCP 47 tag.
    package static func standardised(_ utf8: [UInt8], language: String? = nil) -> [UInt8] {
        guard let text = String(validating: utf8, as: UTF8.self).map({ Array($0.unicodeScalars) }) else { return utf8 }
        let isUrdu = language?.prefix { $0 != "-" } == "ur"
        let informal = informalStops(in: text)
        var result = utf8
        var offset = 0
        var letter: Unicode.Scalar = " "
        for (index, scalar) in text.enumerated() {
            let end = offset + UTF8.width(scalar)
            defer { offset = end }
            if scalar.isLetter {
                // A lone letter, such as a Greek one in a formula, does not show the script of its sentence.
                if index > 0, text[index - 1].isLetter { letter = scalar }
                continue
            }
            let around = (index > 0 ? text[index - 1] : " ", index + 1 < text.count ? text[index + 1] : " ")
            let mark =
                informal.contains(index) ? "!" : meaning(of: scalar, between: around, after: letter, isUrdu: isUrdu)
            if let mark {
                result.replaceSubrange(offset..<end, with: repeatElement(UInt8(ascii: mark), count: end - offset))
            }
        }
        return result
    }

    /// The ASCII mark that works as this one does, or nil if UAX #29 has it right.
    private static func meaning(
        of mark: Unicode.Scalar, between around: (before: Unicode.Scalar, after: Unicode.Scalar),
        after letter: Unicode.Scalar, isUrdu: Bool
    ) -> Unicode.Scalar? {
        let (before, after) = around
        switch (mark, letter.value) {
        // Armenian, except in 10:30.
        case (":", 0x531...0x587): return after.properties.numericType == nil ? "!" : nil
        // Ethiopic, where a single one separates words.
        case (":", 0x1200...0x139F), ("፡", _): return [before, after].contains { $0 == ":" || $0 == "፡" } ? "!" : nil
        // The danda of the scripts from Devanagari to Odia.
        case ("|", 0x900...0xB7F), ("৷", _): return "!"
        // The Greek question mark.
        case (";", 0x386...0x3CE), (";", 0x1F00...0x1FFF): return "?"
        case ("-", 0x620...0x6FF): return isUrdu && before == letter && after.properties.isWhitespace ? "!" : nil
        case ("…", _): return after.properties.isWhitespace ? "." : nil
        // The Burmese comma, at which UAX #29 ends a sentence, unless two of them stand for the full stop.
        case ("၊", _): return before == mark || after == mark ? nil : ","
        default: return !mark.isASCII && unlisted.contains(mark) ? "!" : nil
        }
    }

    /// The full stops of a writer who mostly omits the capital or the space after them.
    private static func informalStops(in text: [Unicode.Scalar]) -> Set<Int> {
        var stops: Set<Int> = []
        var regular = 0
        for index in text.indices.dropLast(2) where text[index] == "." {
            let isSpaced = text[index + 1].properties.isWhitespace
            guard let next = text[(index + 1)...].first(where: { !$0.properties.isWhitespace })?.properties else {
                break
            }
            if isSpaced, next.isUppercase { regular += 1 }
            guard isSpaced ? next.isLowercase : next.isUppercase && text[index + 2].properties.isLowercase else {
                continue
            }
            // Tokenised corpora have a space before the full stop.
            let before = text[..<index].dropLast(index > 0 && text[index - 1] == " " ? 1 : 0)
            let word = before.suffix(before.reversed().prefix(while: \.properties.isLowercase).count)
            let isWhole = before.dropLast(word.count).last?.isLetter != true
            if word.count >= 3, isWhole, !abbreviations.contains(String(String.UnicodeScalarView(word))) {
                stops.insert(index)
            }
        }
        return stops.count >= 3 && stops.count > 2 * regular ? stops : []
    }
}
