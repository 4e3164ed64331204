/// Finds words such as DRAFT that are printed across a page.
enum Watermarks {
    /// Diagonal text of this size is a watermark even on an otherwise empty page.
    private static let largeSize = 24.0
    /// Bounds the search for the text beneath them.
    private static let maxGlyphs = 500

    /// Removes the watermarks that one page reveals, and returns the text of the first.
    ///
    /// They are diagonal and large or faint, or large and either faint or on top of other text.
    static func remove(from glyphs: inout [PDFGlyph]) -> String? {
        guard !glyphs.isEmpty else { return nil }
        let bodySize = glyphs.map(\.size).sorted()[glyphs.count / 2]
        var runs: Set<Int> = []
        for glyph in glyphs {
            let standsOut = glyph.run.isFaint || glyph.size >= min(1.5 * bodySize, largeSize)
            if glyph.isSlanted, standsOut { runs.insert(glyph.run.order) }
        }
        let large = glyphs.filter { $0.size >= 2 * bodySize && !$0.isSpace && !runs.contains($0.run.order) }
        for word in large.prefix(maxGlyphs).chains(where: { $0.size == $1.size && $0.baseline == $1.baseline }) {
            guard word.count(where: \.first.isLetter) >= 2 else { continue }
            let isBackdrop =
                word[0].run.isFaint && isAcrossPage(word[0].size / bodySize, at: word[0].baseline / word[0].pageHeight)
            if isBackdrop || word.count(where: { covers($0, glyphs) }) * 2 > word.count {
                runs.formUnion(word.map(\.run.order))
            }
        }
        guard !runs.isEmpty else { return nil }
        let text = glyphs.filter { runs.contains($0.run.order) }.inDrawingOrder.prefix(60).map(\.text).joined()
        glyphs.removeAll { runs.contains($0.run.order) }
        return text
    }

    /// Removes a large line that every page has at the same height.
    static func removeRepeated(from pages: inout [PDFPage], bodySize: Double) {
        func key(_ line: PDFLine) -> String? {
            isAcrossPage(line.size / bodySize, at: line.baseline / line.pageHeight)
                ? "\(line.baseline) \(line.text)" : nil
        }
        let keys = pages.filter { $0.watermark == nil }.map { Set($0.lines.compactMap(key)) }
        guard pages.count >= 2, let first = keys.first else { return }
        let repeated = keys.reduce(first) { $0.intersection($1) }
        let known = Set(pages.compactMap(\.watermark))
        func isWatermark(_ line: PDFLine) -> Bool {
            key(line).map { keys.count >= 2 && repeated.contains($0) || known.contains(line.text) } ?? false
        }
        for index in pages.indices {
            pages[index].watermark = pages[index].watermark ?? pages[index].lines.first(where: isWatermark)?.text
            pages[index].lines.removeAll(where: isWatermark)
        }
    }

    private static func isAcrossPage(_ relativeSize: Double, at height: Double) -> Bool {
        relativeSize >= 3 && (0.25...0.8).contains(height)
    }

    private static func covers(_ large: PDFGlyph, _ glyphs: [PDFGlyph]) -> Bool {
        glyphs.contains {
            $0.size * 2 <= large.size && $0.direction == large.direction && !$0.isSpace && $0.left > large.left
                && $0.right < large.right && (0...0.5).contains((large.baseline - $0.baseline) / large.size)
        }
    }
}
