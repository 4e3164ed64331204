internal import Foundation

/// Groups the glyphs of a page into lines.
struct PDFLineBuilder {
    private(set) var lines: [PDFLine] = []
    private(set) var numbers: [MarginNumber] = []

    private let isPageRightToLeft: Bool
    /// The spaces that are drawn in or next to the current line.
    private var spaces: [PDFGlyph] = []

    /// Gaps between words stay below this many font sizes, even in justified text.
    private static let minColumnGap = 2.5
    private static let minNumberGap = 0.5
    private static let minWordGap = 0.15
    /// Older TeX prints an accent and then its letter. The values are the combining forms.
    private static let accents: [Unicode.Scalar: String] = [
        "`": "\u{300}", "´": "\u{301}", "ˆ": "\u{302}", "˜": "\u{303}", "¯": "\u{304}", "˘": "\u{306}", "¨": "\u{308}",
        "˚": "\u{30A}", "ˇ": "\u{30C}", "¸": "\u{327}",
    ]

    init(_ glyphs: [PDFGlyph]) {
        isPageRightToLeft = ReadingOrder.isMostlyRightToLeft(glyphs)
        var line: [PDFGlyph] = []
        var lastLetter: PDFGlyph?
        var trailingSpaces = 0
        for glyph in glyphs {
            guard !glyph.isSpace else {
                spaces.append(glyph)
                trailingSpaces += 1
                continue
            }
            if let last = lastLetter ?? line.last, Self.beginsLine(glyph, after: last) {
                add(line)
                (line, lastLetter, spaces) = ([], nil, spaces.suffix(trailingSpaces))
            }
            line.append(glyph)
            trailingSpaces = 0
            if !glyph.first.isNonspacing { lastLetter = glyph }
        }
        add(line)
    }

    private static func beginsLine(_ glyph: PDFGlyph, after last: PDFGlyph) -> Bool {
        let size = max(glyph.size, last.size)
        let drop = abs(glyph.baseline - last.baseline)
        // Superscripts and subscripts shift less, and do not go back.
        let goesBack = glyph.right < last.left - size && !glyph.first.isRightToLeft && !last.first.isRightToLeft
        return glyph.direction != last.direction || drop > (goesBack ? 0.3 : 0.8) * size
    }

    private mutating func add(_ glyphs: [PDFGlyph]) {
        guard let whole = line(of: glyphs) else { return }
        defer { lines.append(whole) }
        guard
            glyphs.contains(where: {
                ($0.left == whole.left || $0.right == whole.right) && $0.text.first?.isNumber == true
            })
        else { return }
        let groups = glyphs.indices.sorted { glyphs[$0].origin < glyphs[$1].origin }.chains {
            glyphs[$1].left - glyphs[$0].right < Self.minNumberGap * glyphs[$0].size
        }
        for group in groups.prefix(1) + groups.dropFirst().suffix(1) where group.count <= 5 {
            let digits = group.map { glyphs[$0].first.properties }.filter { $0.numericType == .decimal }
            guard digits.count == group.count else { continue }
            numbers.append(
                MarginNumber(
                    value: digits.reduce(0) { $0 * 10 + Int($1.numericValue ?? 0) }, left: glyphs[group[0]].left,
                    right: glyphs[group[group.count - 1]].right, baseline: glyphs[group[0]].baseline, line: lines.count,
                    rest: line(of: glyphs.indices.filter { !group.contains($0) }.map { glyphs[$0] })))
        }
    }

    private func line(of glyphs: [PDFGlyph]) -> PDFLine? {
        guard !glyphs.isEmpty else { return nil }
        let letters = glyphs.filter { !$0.first.isNonspacing }.sorted { $0.size < $1.size }
        let typical = letters.isEmpty ? glyphs[0] : letters[letters.count * 7 / 8]
        var isRightToLeft = false
        var text: String
        if glyphs.contains(where: \.first.isRightToLeft) {
            let printed = spaced(ReadingOrder.leftToRight(glyphs), like: typical)
            isRightToLeft = ReadingOrder.isRightToLeft(line: printed, page: isPageRightToLeft)
            text = ReadingOrder.text(of: Self.pieces(of: printed), isRightToLeft: isRightToLeft)
        } else if glyphs.contains(where: { $0.isVertical || $0.first.isBrahmic }) {
            text = Self.pieces(of: spaced(glyphs.inDrawingOrder, like: typical)).joined()
        } else {
            text = Self.pieces(of: glyphs).joined()
        }
        if text.unicodeScalars.contains(where: { (0x300...0x36F).contains($0.value) }) {
            text = text.precomposedStringWithCanonicalMapping
        }
        let utf8 = Self.replacingLeaders(Array(text.utf8))
        guard !utf8.isEmpty else { return nil }
        return PDFLine(
            utf8: utf8, shape: LineShape(utf8[...]), direction: typical.direction, isRightToLeft: isRightToLeft,
            left: glyphs.reduce(typical.left) { min($0, $1.left) },
            right: glyphs.reduce(typical.right) { max($0, $1.right) }, baseline: typical.baseline,
            pageHeight: typical.pageHeight, size: typical.size)
    }

    /// Finds the spaces between words from the positions of the glyphs, where those of PDFium cannot be trusted.
    private func spaced(_ glyphs: [PDFGlyph], like typical: PDFGlyph) -> [PDFGlyph] {
        var drawn = spaces.filter {
            $0.direction == typical.direction && abs($0.baseline - typical.baseline) < 0.5 * typical.size
        }
        .map(\.origin).sorted()[...]
        var result = glyphs
        var (last, end) = (glyphs[0], glyphs[0].right)
        for (index, glyph) in glyphs.enumerated().dropFirst() {
            result[index].isAfterSpace = false
            guard !glyph.first.isNonspacing else {
                end = max(end, glyph.right)
                continue
            }
            // The tail of an Arabic letter may reach across the space.
            let start = glyph.first.isRightToLeft && glyph.text.count == 1 ? glyph.origin : glyph.left
            // A space without width only keeps letters from joining.
            let passed = drawn.prefix { $0 < glyph.origin - 0.05 * glyph.size }
            drawn = drawn[passed.endIndex...]
            let goesBack = glyph.right < last.left - glyph.size
            let minGap = glyph.first.isWide || last.first.isWide ? 0.45 : Self.minWordGap
            result[index].isAfterSpace =
                goesBack || start - end > minGap * glyph.size
                || passed.contains { $0 > last.origin + 0.05 * glyph.size }
            (last, end) = (glyph, goesBack ? glyph.right : max(end, glyph.right))
        }
        return result
    }

    /// The texts of the glyphs, with spaces and tabs between them.
    private static func pieces(of glyphs: [PDFGlyph]) -> [String] {
        var pieces = [glyphs[0].text]
        for (last, glyph) in zip(glyphs, glyphs.dropFirst()) {
            if let accent = accents[last.first], (glyph.left...glyph.right).contains(last.middle) {
                // The accent takes the place of the dot of an i.
                pieces[pieces.count - 1] = (glyph.text == "ı" ? "i" : glyph.text) + accent
                continue
            }
            if last.text == PDFFont.ring, glyph.text == "c", glyph.middle < last.right {
                pieces[pieces.count - 1] = "©"
                continue
            }
            if glyph.left - last.right > minColumnGap * max(glyph.size, last.size) {
                pieces.append("\t")
            } else if glyph.isAfterSpace {
                pieces.append(" ")
            }
            pieces.append(glyph.text)
        }
        return pieces
    }

    /// Replaces the dots that lead the eye through a table of contents with a tab.
    private static func replacingLeaders(_ utf8: [UInt8]) -> [UInt8] {
        var result: [UInt8] = []
        var rest = utf8[...]
        while !rest.isEmpty {
            let run = rest.prefix { $0 == UInt8(ascii: ".") || $0.isBlank }
            let piece = run.isEmpty ? rest.prefix(1) : run
            result += run.count { $0 == UInt8(ascii: ".") } >= 5 ? [0x09] : piece
            rest = rest[piece.endIndex...]
        }
        return Array(result[...].trimmed)
    }
}
