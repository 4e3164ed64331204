internal import CPDFium
internal import QuorumCore
internal import Synchronization
internal import TableIO

/// What is printed on a page.
struct PDFPage {
    struct GlyphCounts {
        var all = 0
        /// Glyphs whose font does not say which characters they are.
        var unmapped = 0
        /// Unmapped glyphs whose codes were taken for characters, which is often right.
        var guessed = 0
        /// Glyphs that were marked as unknown.
        var unreadable = 0
    }

    /// In the order in which the file draws them, which is nearly always the order of reading.
    var lines: [PDFLine] = []
    /// The share of the page that images cover.
    var imageShare = 0.0
    /// The number of things drawn, such as runs of text, shapes and images.
    var objects = 0
    var isDamaged = false
    var glyphs = GlyphCounts()
    /// The numbers that may count its lines.
    var numbers: [MarginNumber] = []
    /// The text that was left out as a watermark.
    var watermark: String?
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
                glyphs += pages[pages.count - 1].glyphs.all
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
        var bounds = FS_RECTF()
        FPDF_GetPageBoundingBox(handle, &bounds)
        guard let layer = PDFTextLayer(handle, bounds: bounds) else { return PDFPage(isDamaged: true) }
        var page = PDFPage(objects: Int(FPDFPage_CountObjects(handle)), glyphs: layer.counts)
        page.imageShare = imageArea(of: handle) / Double((bounds.right - bounds.left) * (bounds.top - bounds.bottom))
        var glyphs = layer.glyphs
        page.watermark = Watermarks.remove(from: &glyphs)
        let builder = PDFLineBuilder(VerticalText.turned(glyphs, bounds: bounds))
        (page.lines, page.numbers) = (builder.lines, builder.numbers)
        return page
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
