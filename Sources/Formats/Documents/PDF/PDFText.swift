internal import QuorumCore
internal import TableIO

/// Finds the paragraphs in a PDF's text layer.
enum PDFText {
    /// A scanner's stamp and a page number take no more.
    private static let maxLinesBesideScan = 2
    /// A page with this many shapes and no text probably draws its letters as outlines.
    private static let minOutlineObjects = 20

    static func extract(path: String, name: String, isCancelled: () -> Bool) throws(TableError) -> Extract {
        var pages = try PDFFile.pages(path: path, name: name, isCancelled: isCancelled)
        let ocr: Message = "run OCR on it first, for example with OCRmyPDF"
        let scanned = pages.indices.filter { isScanned(pages[$0]) }
        let garbled = pages.indices.filter { isGarbled(pages[$0]) }
        for index in garbled { (pages[index].lines, pages[index].numbers) = ([], []) }
        guard pages.contains(where: { !$0.lines.isEmpty && !isScanned($0) }) else {
            let problem: Message =
                !garbled.isEmpty
                ? "its fonts do not say which characters they show, so its text cannot be read; \(ocr)"
                : pages.contains { $0.imageShare > 0 }
                    ? "this PDF is a scan, with images of pages but no text layer; \(ocr)"
                    : "this PDF has no text layer; if it shows text, \(ocr)"
            throw TableError(.empty, name, problem)
        }
        let outlined = pages.indices.filter {
            pages[$0].glyphs.all == 0 && pages[$0].objects >= minOutlineObjects && !isScanned(pages[$0])
        }
        let problems: [([Int], Message)] = [
            (scanned, "scanned or an image, so any text in it is missing; \(ocr)"),
            (outlined, "drawn without a text layer, so any text in it is missing; \(ocr)"),
            (garbled, "left out, because the fonts do not say which characters they show; \(ocr)"),
            (pages.indices.filter { pages[$0].isDamaged }, "damaged, and left out; get a fresh copy"),
            (
                pages.indices.filter { !pages[$0].lines.isEmpty && pages[$0].glyphs.guessed > 0 },
                "set at least partly in fonts that do not say which characters they show; check the text"
            ),
            (
                pages.indices.filter { pages[$0].lines.contains(where: hasMisplacedVowel) },
                "stored with vowel signs out of order, so words are misspelled; \(ocr)"
            ),
        ]
        var warnings: [Message] = problems.filter { !$0.0.isEmpty }.map {
            "\(subject($0)) \($1)"
        }
        let bodySize = bodySize(of: pages)
        let numbers = LineNumbers.remove(from: &pages)
        if numbers > 0 { warnings.append("left out the line numbers in the margin (numbers: \(numbers))") }
        Watermarks.removeRepeated(from: &pages, bodySize: bodySize)
        let watermarks = pages.compactMap(\.watermark)
        if let example = watermarks.first {
            warnings.append("left out watermarks, such as “\(example)” (pages: \(watermarks.count))")
        }
        var body = pages
        let heads = RunningHeads.remove(from: &body, bodySize: bodySize)
        // Pages of one repeated line have no body to stand apart from.
        if let example = heads.first, body.contains(where: { !$0.lines.isEmpty }) {
            pages = body
            let shown = example.split(whereSeparator: \.isWhitespace).joined(separator: " ").prefix(60)
            warnings.append(
                "left out page numbers and running headers or footers, such as “\(shown)” (lines: \(heads.count))")
        }
        let text = PDFParagraphs(pages, bodySize: bodySize)
        if let warning = text.hyphenation.warning { warnings.append(warning) }
        return Extract(paragraphs: text.paragraphs, warnings: warnings)
    }

    private static func isScanned(_ page: PDFPage) -> Bool {
        page.imageShare >= (page.glyphs.all == 0 ? 0.1 : 0.5) && page.lines.count <= maxLinesBesideScan
    }

    /// Where codes are the numbers of glyphs, the space and other early ones come out as control characters.
    private static func isGarbled(_ page: PDFPage) -> Bool {
        page.glyphs.unreadable * 2 > page.glyphs.all
            || page.glyphs.unmapped * 2 > page.glyphs.all && page.glyphs.unreadable * 12 > page.glyphs.all
    }

    /// Some vowel signs of Hindi and its relatives are printed before their consonant, but no word begins with one.
    private static func hasMisplacedVowel(_ line: PDFLine) -> Bool {
        let text = line.text.unicodeScalars
        return zip([" "] + Array(text), text).contains {
            $0 == " " && $1.isBrahmic && $1.properties.generalCategory == .spacingMark
        }
    }

    /// The font size of most of the text.
    private static func bodySize(of pages: [PDFPage]) -> Double {
        var lengths: [Double: Int] = [:]
        for line in pages.lazy.flatMap(\.lines) {
            lengths[(line.size * 10).rounded() / 10, default: 0] += line.utf8.count
        }
        return lengths.max { ($0.value, $0.key) < ($1.value, $1.key) }?.key ?? 10
    }

    /// Formats zero-based indices as `pages 2, 5–7`.
    private static func subject(_ indices: [Int]) -> Message {
        let runs = indices.map { $0 + 1 }.chains { $0 + 1 == $1 }.map { $0[0]...$0[$0.count - 1] }
        let names = runs.prefix(30).map { $0.count == 1 ? "\($0.lowerBound)" : "\($0.lowerBound)–\($0.upperBound)" }
        let numbers = names.joined(separator: ", ") + (runs.count > 30 ? ", …" : "")
        return indices.count == 1 ? "page \(numbers) is" : "pages \(numbers) are"
    }
}
