internal import CPDFium

/// The glyphs of a page with their texts, including the spaces that the file draws.
struct PDFTextLayer {
    /// A character as PDFium reports it.
    private struct Entry {
        let index: Int32
        var code: UInt32
        let isMapped: Bool
        /// nil for white space that PDFium inferred.
        let run: PDFRun?
    }

    private(set) var glyphs: [PDFGlyph] = []
    private(set) var counts = PDFPage.GlyphCounts()

    private let handle: FPDF_TEXTPAGE
    private let bounds: FS_RECTF
    private var fonts: [FPDF_FONT?: PDFFont] = [:]
    /// For each replacement, the index of the glyph that has its text, and the width of its widest part.
    private var replaced: [Int: (index: Int, width: Double)] = [:]
    /// The indices of right-to-left glyphs with several letters.
    private var ligatures: Set<Int> = []
    private var begunRuns: Set<Int> = []
    private var isAfterSpace = false

    /// Fails if the page is damaged.
    init?(_ page: FPDF_PAGE, bounds: FS_RECTF) {
        let runs = PDFRun.take(from: page)
        guard let handle = FPDFText_LoadPage(page) else { return nil }
        defer { FPDFText_ClosePage(handle) }
        (self.handle, self.bounds) = (handle, bounds)
        let entries = entries(of: runs)
        for entry in entries {
            guard let run = entry.run else { continue }
            fonts[run.font, default: PDFFont(run.font)].count(
                entry.code, isMapped: entry.isMapped || run.replacement != nil)
        }
        for entry in entries { add(entry) }
        ArabicLigatures.order(ligatures, in: &glyphs)
    }

    private func entries(of runs: [FPDF_PAGEOBJECT: PDFRun]) -> [Entry] {
        var entries: [Entry] = []
        for index in 0..<max(FPDFText_CountChars(handle), 0) {
            let code = FPDFText_IsHyphen(handle, index) == 1 ? 0x2D : FPDFText_GetUnicode(handle, index)
            // In right-to-left text, the halves of a surrogate pair can come in either order.
            if let last = entries.last?.code, min(last, code) >> 10 == 0x36, max(last, code) >> 10 == 0x37 {
                entries[entries.count - 1].code = 0x10000 + (min(last, code) & 0x3FF) << 10 + (max(last, code) & 0x3FF)
                continue
            }
            let object = FPDFText_IsGenerated(handle, index) == 1 ? nil : FPDFText_GetTextObject(handle, index)
            let isMapped = FPDFText_HasUnicodeMapError(handle, index) != 1
            entries.append(Entry(index: index, code: code, isMapped: isMapped, run: object.flatMap { runs[$0] }))
        }
        return entries
    }

    private mutating func add(_ entry: Entry) {
        guard let run = entry.run else {
            isAfterSpace = true
            return
        }
        let isSpace = isSpace(entry)
        let text =
            run.replacement?.text ?? (isSpace ? " " : fonts[run.font]?.text(of: entry.code, isMapped: entry.isMapped))
        if isSpace || text == " " { isAfterSpace = true }
        guard var glyph = glyph(entry.index, text: text ?? UnknownCharacters.mark, run: run),
            !isSpace || glyph.right > glyph.left
        else { return }
        guard !glyph.isSpace else { return glyphs.append(glyph) }
        (glyph.isAfterSpace, isAfterSpace) = (isAfterSpace, false)
        counts.all += 1
        if text == nil { counts.unreadable += 1 }
        if !entry.isMapped, run.replacement == nil {
            counts.unmapped += 1
            if text != nil, text != PDFFont.ring { counts.guessed += 1 }
        }
        if !run.blanks.isEmpty, begunRuns.insert(run.order).inserted {
            for blank in run.blanks { add(blank, before: &glyph) }
        }
        if !merge(glyph) { glyphs.append(glyph) }
    }

    private mutating func add(_ blank: PDFRun.Blank, before next: inout PDFGlyph) {
        let point = next.direction.turn(blank.position.x, blank.position.y)
        var glyph = next
        (glyph.text, glyph.baseline) = (blank.text, point.down - edges(next.direction).top)
        guard abs(glyph.baseline - next.baseline) < next.size, abs(point.along) < 1e6 else { return }
        // A joiner has the position of the letter to its right, and must sort before that.
        glyph.origin = point.along - (glyph.isSpace ? 0 : 0.03 * next.size)
        (glyph.left, glyph.right, glyph.isAfterSpace) = (glyph.origin, glyph.origin, false)
        if glyph.isSpace, (0.15...1).contains((next.origin - glyph.origin) / next.size) { next.isAfterSpace = true }
        glyphs.append(glyph)
    }

    /// Joins the letters of a ligature, and the glyphs of a replacement. Returns false if this is the first.
    private mutating func merge(_ glyph: PDFGlyph) -> Bool {
        guard let id = glyph.run.replacement?.id else {
            guard glyph.first.isRightToLeft, !glyph.first.isNonspacing, let last = glyphs.last, last.run === glyph.run,
                last.origin == glyph.origin, !last.isSpace, !last.first.isNonspacing
            else { return false }
            glyphs[glyphs.count - 1].text += glyph.text
            if last.right == glyph.right { ligatures.insert(glyphs.count - 1) }
            return true
        }
        guard let (index, width) = replaced[id] else {
            replaced[id] = (glyphs.count, glyph.right - glyph.origin)
            return false
        }
        guard abs(glyph.baseline - glyphs[index].baseline) < glyph.size else { return true }
        glyphs[index].left = min(glyphs[index].left, glyph.left)
        glyphs[index].right = max(glyphs[index].right, glyph.right)
        if glyph.right - glyph.origin > width {
            (glyphs[index].origin, glyphs[index].baseline) = (glyph.origin, glyph.baseline)
            replaced[id] = (index, glyph.right - glyph.origin)
        }
        return true
    }

    /// A glyph without a character may have the code of a space, a tab or a line ending by chance.
    private func isSpace(_ entry: Entry) -> Bool {
        guard Unicode.Scalar(entry.code)?.properties.isWhitespace == true else { return false }
        if entry.isMapped, fonts[entry.run?.font]?.hasHiddenGaps != true { return true }
        guard entry.isMapped || [0x09, 0x0A, 0x0D, 0x20, 0xA0].contains(entry.code) else { return false }
        var (left, right, bottom, top) = (0.0, 0.0, 0.0, 0.0)
        FPDFText_GetCharBox(handle, entry.index, &left, &right, &bottom, &top)
        return min(right - left, top - bottom) < 0.5
    }

    /// Returns nil for a glyph outside of the page.
    private func glyph(_ index: Int32, text: String, run: PDFRun) -> PDFGlyph? {
        var (x, y) = (0.0, 0.0)
        var (box, matrix) = (FS_RECTF(), FS_MATRIX())
        FPDFText_GetCharOrigin(handle, index, &x, &y)
        FPDFText_GetLooseCharBox(handle, index, &box)
        FPDFText_GetMatrix(handle, index, &matrix)
        guard box.right >= bounds.left, box.left <= bounds.right, box.top >= bounds.bottom, box.bottom <= bounds.top
        else { return nil }
        let isLevel = abs(matrix.a) >= abs(matrix.b)
        let direction: PDFDirection = isLevel ? (matrix.a >= 0 ? .right : .left) : (matrix.b > 0 ? .up : .down)
        let size = abs(FPDFText_GetFontSize(handle, index) * Double(isLevel ? matrix.d : matrix.c))
        let start = direction.turn(Double(box.left), Double(box.top)).along
        let end = direction.turn(Double(box.right), Double(box.bottom)).along
        let (origin, page) = (direction.turn(x, y), edges(direction))
        let baseline = origin.down - page.top
        guard size < 1e6, abs(baseline) < 1e6, abs(origin.along) < 1e6, abs(start) < 1e6, abs(end) < 1e6 else {
            return nil
        }
        return PDFGlyph(
            text: text, run: run, direction: direction, origin: origin.along, left: min(start, end),
            right: max(start, end),
            baseline: baseline, pageHeight: page.bottom - page.top,
            // A bitmap font has its size in its glyphs.
            size: size >= 2 ? size : max(Double(isLevel ? box.top - box.bottom : box.right - box.left) * 1.5, 8),
            isSlanted: min(abs(matrix.a), abs(matrix.b)) > 0.2 * max(abs(matrix.a), abs(matrix.b)))
    }

    private func edges(_ direction: PDFDirection) -> (top: Double, bottom: Double) {
        let first = direction.turn(Double(bounds.left), Double(bounds.top)).down
        let second = direction.turn(Double(bounds.right), Double(bounds.bottom)).down
        return (min(first, second), max(first, second))
    }
}
