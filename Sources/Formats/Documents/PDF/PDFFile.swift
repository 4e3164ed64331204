internal import CPDFium
internal import QuorumCore
internal import Synchronization
internal import TableIO

/// What is printed on a page.
struct PDFPage {
    /// In the order in which the file draws them, which is nearly always the order of reading.
    var lines: [PDFLine] = []
    /// The share of the page that images cover.
    var imageShare = 0.0
    /// The number of things drawn, such as runs of text, shapes and images.
    var objects = 0
    var isDamaged = false
    var glyphs = 0
    /// Glyphs whose font does not say which characters they are. Their codes are often right all the same.
    var unmappedGlyphs = 0
    /// Glyphs whose codes are no characters.
    var unreadableGlyphs = 0
}

/// Reads PDF files with PDFium.
enum PDFFile {
    static let maxPages = 20_000

    /// Whether PDFium is initialised. It is not thread-safe.
    private static let library = Mutex(false)

    static func pages(path: String, name: String, isCancelled: () -> Bool) throws(TableError) -> [PDFPage] {
        if let problem = quorum_pdfium_load() {
            throw TableError(
                .unreadable, name,
                "PDF files need PDFium, which is not installed (\(String(cString: problem))); run scripts/install-pdfium.sh"
            )
        }
        return try library.withLock { isInitialised throws(TableError) in
            if !isInitialised { FPDF_InitLibrary() }
            isInitialised = true
            guard let document = FPDF_LoadDocument(path, nil) else { throw failure(name) }
            defer { FPDF_CloseDocument(document) }
            let count = FPDF_GetPageCount(document)
            guard count <= maxPages else {
                throw TableError(.malformed, name, "it has more than \(maxPages) pages; split it")
            }
            var pages: [PDFPage] = []
            var glyphs = 0
            while pages.count < count, !isCancelled() {
                pages.append(page(Int32(pages.count), of: document))
                glyphs += pages[pages.count - 1].glyphs
                guard glyphs <= Document.maxTextBytes else { throw Document.tooLong(name) }
            }
            return pages
        }
    }

    private static func failure(_ name: String) -> TableError {
        switch Int32(truncatingIfNeeded: FPDF_GetLastError()) {
        case FPDF_ERR_PASSWORD, FPDF_ERR_SECURITY:
            TableError(
                .unreadable, name, "this PDF is encrypted; open it with its password, and save a copy without one")
        default: TableError(.malformed, name, "it is not a PDF, or is damaged or incomplete; get a fresh copy")
        }
    }

    private static func page(_ index: Int32, of document: FPDF_DOCUMENT) -> PDFPage {
        guard let handle = FPDF_LoadPage(document, index) else { return PDFPage(isDamaged: true) }
        defer { FPDF_ClosePage(handle) }
        guard let text = FPDFText_LoadPage(handle) else { return PDFPage(isDamaged: true) }
        defer { FPDFText_ClosePage(text) }
        var bounds = FS_RECTF()
        FPDF_GetPageBoundingBox(handle, &bounds)
        var page = PDFPage(objects: Int(FPDFPage_CountObjects(handle)))
        page.imageShare = imageArea(of: handle) / Double((bounds.right - bounds.left) * (bounds.top - bounds.bottom))
        var lines = PDFLineBuilder()
        for index in 0..<max(FPDFText_CountChars(text), 0) {
            let code = FPDFText_IsHyphen(text, index) == 1 ? 0x2D : FPDFText_GetUnicode(text, index)
            if Unicode.Scalar(code)?.properties.isWhitespace == true {
                lines.addSpace()
            } else if let glyph = glyph(index, code: code, in: text, bounds: bounds) {
                page.glyphs += 1
                if FPDFText_HasUnicodeMapError(text, index) == 1 { page.unmappedGlyphs += 1 }
                if glyph.isReadable { lines.add(glyph) } else { page.unreadableGlyphs += 1 }
            }
        }
        page.lines = lines.finish()
        return page
    }

    /// Returns nil for a glyph outside of the page.
    private static func glyph(_ index: Int32, code: UInt32, in text: FPDF_TEXTPAGE, bounds: FS_RECTF) -> PDFGlyph? {
        var (x, y) = (0.0, 0.0)
        var (box, matrix) = (FS_RECTF(), FS_MATRIX())
        FPDFText_GetCharOrigin(text, index, &x, &y)
        FPDFText_GetLooseCharBox(text, index, &box)
        FPDFText_GetMatrix(text, index, &matrix)
        guard box.right >= bounds.left, box.left <= bounds.right, box.top >= bounds.bottom, box.bottom <= bounds.top
        else { return nil }
        let isLevel = abs(matrix.a) >= abs(matrix.b)
        let direction: PDFDirection = isLevel ? (matrix.a >= 0 ? .right : .left) : (matrix.b > 0 ? .up : .down)
        let size = abs(FPDFText_GetFontSize(text, index) * Double(isLevel ? matrix.d : matrix.c))
        func corners(_ box: FS_RECTF) -> [(along: Double, down: Double)] {
            [direction.turn(Double(box.left), Double(box.top)), direction.turn(Double(box.right), Double(box.bottom))]
        }
        let (ends, edges) = (corners(box).map(\.along), corners(bounds).map(\.down))
        let baseline = direction.turn(x, y).down - min(edges[0], edges[1])
        guard size < 1e6, abs(baseline) < 1e6, abs(ends[0]) < 1e6, abs(ends[1]) < 1e6 else { return nil }
        return PDFGlyph(
            code: code, direction: direction, left: min(ends[0], ends[1]), right: max(ends[0], ends[1]),
            baseline: baseline, pageHeight: abs(edges[1] - edges[0]),
            // A bitmap font has its size in its glyphs.
            size: size >= 2 ? size : max(Double(isLevel ? box.top - box.bottom : box.right - box.left) * 1.5, 8))
    }

    private static func imageArea(of page: FPDF_PAGE) -> Double {
        (0..<max(FPDFPage_CountObjects(page), 0)).compactMap { FPDFPage_GetObject(page, $0) }.filter { isImage($0) }
            .reduce(0) { area, object in
                var (left, bottom, right, top): (Float, Float, Float, Float) = (0, 0, 0, 0)
                FPDFPageObj_GetBounds(object, &left, &bottom, &right, &top)
                return area + Double((right - left) * (top - bottom))
            }
    }

    /// Tools that stamp or merge pages wrap a scan in a form.
    private static func isImage(_ object: FPDF_PAGEOBJECT, depth: Int = 0) -> Bool {
        let type = FPDFPageObj_GetType(object)
        guard type == FPDF_PAGEOBJ_FORM, depth < 4 else { return type == FPDF_PAGEOBJ_IMAGE }
        return (0..<max(FPDFFormObj_CountObjects(object), 0)).contains { index in
            FPDFFormObj_GetObject(object, UInt(index)).map { isImage($0, depth: depth + 1) } ?? false
        }
    }
}
