internal import CICU

/// Puts a line with Arabic or Hebrew into the order in which it is read. A PDF only says where each glyph is.
enum ReadingOrder {
    private static let brackets: [(left: String, right: String)] = [("(", ")"), ("[", "]"), ("{", "}"), ("«", "»")]

    /// Sorts glyphs from left to right, and joins each vowel sign to the letter that it is printed on.
    static func leftToRight(_ glyphs: [PDFGlyph]) -> [PDFGlyph] {
        var letters = glyphs.filter { !$0.first.isNonspacing }.sorted { $0.origin < $1.origin }
        guard !letters.isEmpty else { return glyphs }
        var index = 0
        for sign in glyphs.filter(\.first.isNonspacing).sorted(by: { $0.middle < $1.middle }) {
            while index + 1 < letters.count, letters[index + 1].origin <= sign.middle { index += 1 }
            letters[index].text += sign.text
        }
        return letters
    }

    /// Whether most letters are written from right to left.
    static func isMostlyRightToLeft(_ glyphs: [PDFGlyph]) -> Bool {
        glyphs.count(where: \.first.isRightToLeft) * 2 > glyphs.count(where: \.first.isLetter)
    }

    /// The direction of a line, by a vote of its two ends, its letters and its page. The page breaks a tie.
    static func isRightToLeft(line: [PDFGlyph], page: Bool) -> Bool {
        let ends = [line.first(where: \.first.isLetter), line.last(where: \.first.isLetter)]
        let votes = ends.count { $0?.first.isRightToLeft ?? page } + (isMostlyRightToLeft(line) ? 1 : 0)
        return votes >= (page ? 1 : 3)
    }

    /// - Parameter printed: The texts of a line's glyphs and gaps, from left to right.
    static func text(of printed: [String], isRightToLeft: Bool) -> String {
        let pieces = withBracketsAsPrinted(printed)
        let units = representatives(of: pieces)
        var order = [Int32](repeating: 0, count: units.count)
        var levels = [UInt8](repeating: 0, count: units.count)
        guard icu_reading_order(units, Int32(units.count), isRightToLeft, &order, &levels) else {
            fatalError("out of memory")
        }
        return order.map(Int.init).map { index in
            guard !levels[index].isMultiple(of: 2), let pair = pair(of: pieces[index]) else { return pieces[index] }
            return pieces[index] == pair.left ? pair.right : pair.left
        }.joined()
    }

    /// One character for each piece, so that a ligature is not reversed.
    ///
    /// `Windows 10` and `10 km` are both printed with the number on the right. A number beside a name follows it.
    private static func representatives(of pieces: [String]) -> [UInt16] {
        var scalars = pieces.map { $0.unicodeScalars.first ?? " " }
        for index in scalars.indices.dropFirst() where ("0"..."9").contains(scalars[index]) {
            let isSeparated = " .-".unicodeScalars.contains(scalars[index - 1])
            let word = scalars[..<index].dropLast(isSeparated ? 1 : 0).suffix(20).reversed()
                .prefix { $0.isLetter && !$0.isRightToLeft }.map(\.self)
            let isInNumber = index >= 2 && pieces[index - (isSeparated ? 2 : 1)].first?.isNumber == true
            if word.count >= 3 || isInNumber, word.contains(where: \.properties.isUppercase) { scalars[index] = "A" }
        }
        return scalars.map { UInt16(exactly: $0.value) ?? 0xFFFD }
    }

    /// Files differ in whether they name a mirrored bracket by its shape or its meaning, and PDFium mirrors some again.
    /// So a bracket is taken to face the word that it touches, or else to close the one before it.
    private static func withBracketsAsPrinted(_ pieces: [String]) -> [String] {
        func isInk(_ index: Int) -> Bool {
            pieces.indices.contains(index) && pieces[index].first?.isWhitespace == false
        }
        var open: Set<String> = []
        return pieces.indices.map { index in
            guard let pair = pair(of: pieces[index]) else { return pieces[index] }
            let (before, after) = (isInk(index - 1), isInk(index + 1))
            let isLeft = before == after ? !open.contains(pair.left) : after
            if isLeft { open.insert(pair.left) } else { open.remove(pair.left) }
            return isLeft ? pair.left : pair.right
        }
    }

    private static func pair(of piece: String) -> (left: String, right: String)? {
        brackets.first { $0.left == piece || $0.right == piece }
    }
}
