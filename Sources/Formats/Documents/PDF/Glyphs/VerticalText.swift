internal import CPDFium

/// Finds Chinese, Japanese and Korean in columns. Its glyphs stand upright, so only their positions tell.
enum VerticalText {
    /// Fewer characters below each other count only on a page that is mostly vertical.
    private static let minColumnLength = 4
    /// The share of a character's square that is above its baseline.
    private static let ascent = 0.88

    /// Gives the glyphs of columns the direction `down`, so that the columns become lines from right to left.
    static func turned(_ original: [PDFGlyph], bounds: FS_RECTF) -> [PDFGlyph] {
        let total = original.count(where: \.first.isWide)
        guard total >= minColumnLength else { return original }
        var glyphs = original.inDrawingOrder
        let columns = columns(in: glyphs)
        let lengths = columns.map { $0.count { glyphs[$0].first.isWide } }
        let vertical = lengths.filter { $0 >= minColumnLength }.reduce(0, +)
        guard vertical > 0 else { return original }
        for (column, length) in zip(columns, lengths) where length >= (vertical * 2 > total ? 1 : minColumnLength) {
            let x = column.map { glyphs[$0].origin }.sorted()[column.count / 2]
            for index in column {
                var glyph = glyphs[index]
                glyph.origin = glyph.baseline - Double(bounds.top) - ascent * glyph.size
                (glyph.left, glyph.right) = (glyph.origin, glyph.origin + glyph.size)
                (glyph.baseline, glyph.pageHeight) = (Double(bounds.right) - x, Double(bounds.right - bounds.left))
                (glyph.direction, glyph.isVertical) = (.down, true)
                glyphs[index] = glyph
            }
        }
        return glyphs
    }

    /// The indices of glyphs that follow each other downwards. A short number may share one square.
    private static func columns(in glyphs: [PDFGlyph]) -> [[Int]] {
        let upright = glyphs.indices.filter { glyphs[$0].direction == .right && !glyphs[$0].isSpace }
        let rows = upright.chains { last, next in
            abs(glyphs[next].baseline - glyphs[last].baseline) < 0.25 * glyphs[last].size
                && glyphs[next].origin >= glyphs[last].origin
        }
        func isSquare(_ row: [Int]) -> Bool {
            glyphs[row[row.count - 1]].origin - glyphs[row[0]].origin < 0.8 * glyphs[row[0]].size
        }
        return rows.chains { last, next in
            let (above, below) = (glyphs[last[0]], glyphs[next[0]])
            return isSquare(last) && isSquare(next) && abs(below.origin - above.origin) < 0.7 * above.size
                && (0.25...1.7).contains((below.baseline - above.baseline) / above.size)
        }.filter { isSquare($0[0]) }.map { Array($0.joined()) }
    }
}
