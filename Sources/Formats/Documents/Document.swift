internal import CMarkdown
internal import Glibc
package import QuorumCore
package import TableIO

/// The text of a document as a reader sees it, without markup.
package struct Document: Sendable {
    /// The most text that one document may have.
    static let maxTextBytes = 64 << 20

    package let format: DocumentFormat
    /// A blank line separates paragraphs. List items and table rows take a line each, with tabs between cells.
    package private(set) var utf8: [UInt8] = []
    /// They cover `utf8`.
    package private(set) var blocks: [TextBlock] = []
    /// Where in `utf8` the text of another page begins, in order. Empty unless the format has pages.
    package private(set) var pages: [PageMark] = []
    /// nil for a binary format.
    package private(set) var encoding: String?
    /// What was guessed or left out.
    package private(set) var warnings: [Message] = []

    package var text: String { String(decoding: utf8, as: UTF8.self) }

    /// Reads a plain text, Markdown, HTML, DOCX, EPUB or PDF file.
    ///
    /// - Parameters:
    ///   - name: The file's name, which suggests its format. Errors use it too.
    ///   - encoding: nil to detect it.
    ///   - isCancelled: Asked between the pages of a PDF. After true, the document is incomplete.
    package init(
        path: String, name: String, encoding: String? = nil, isCancelled: () -> Bool = { false }
    ) throws(TableError) {
        if let kind = FileKind(path: path, name: name) {
            guard let format = DocumentFormat(kind, fileName: name) else {
                throw TableError(kind, path: name, needing: .text)
            }
            self.format = format
        } else {
            format = DocumentFormat(fileName: name) ?? .plain
        }
        let extract: Extract
        switch format {
        case .plain:
            let file = try DecodedFile(path, name: name, encoding: encoding)
            (utf8, self.encoding, warnings) = (file.utf8, file.encoding, file.warnings)
            blocks = PlainTextBlocks.all(in: utf8)
            return
        case .markdown, .html:
            let file =
                format == .html
                ? try DecodedFile(webPage: path, name: name, encoding: encoding)
                : try DecodedFile(path, name: name, encoding: encoding)
            (self.encoding, warnings) = (file.encoding, file.warnings)
            extract = try WebPage.extract(
                format == .html ? file.utf8 : Self.html(ofMarkdown: file.utf8, name: name), name: name)
        case .docx: extract = try WordDocument.extract(path: path, name: name)
        case .epub: extract = try EPUBBook.extract(path: path, name: name, encoding: encoding)
        case .pdf: extract = try PDFText.extract(path: path, name: name, isCancelled: isCancelled)
        }
        warnings += extract.warnings
        layOut(extract.paragraphs)
        warnings += UnknownCharacters.warnings(about: text)
    }

    static func tooLong(_ name: String) -> TableError {
        TableError(.malformed, name, "it has more than \(maxTextBytes >> 20) MiB of text; split it")
    }

    private mutating func layOut(_ paragraphs: [Paragraph]) {
        for (index, paragraph) in paragraphs.enumerated() {
            let start = utf8.count
            let isPart = paragraph.kind == .list || paragraph.kind == .table
            let continuesBlock = isPart && blocks.last?.kind == paragraph.kind
            let isLast = index + 1 == paragraphs.count
            utf8 += paragraph.utf8
            utf8 += isLast || isPart && paragraphs[index + 1].kind == paragraph.kind ? [0x0A] : [0x0A, 0x0A]
            pages += paragraph.pages.map { PageMark(offset: start + $0.offset, page: $0.page) }
            if !continuesBlock { blocks.append(TextBlock(kind: paragraph.kind, range: start..<start)) }
            blocks[blocks.count - 1].extend(to: utf8.count, part: isPart ? start : nil)
        }
    }

    private static func html(ofMarkdown utf8: [UInt8], name: String) throws(TableError) -> [UInt8] {
        let body = utf8[MarkdownBlocks.frontMatterLength(in: utf8)...].map(CChar.init(bitPattern:))
        let limits = markdown_limits(
            memory: (64 << 20) + 1000 * body.count, output: (16 << 20) + 40 * body.count, seconds: .infinity)
        guard let html = markdown_html(body, body.count, 0, false, limits) else {
            throw TableError(
                .malformed, name, "its tables or links expand to many times its size; save it as plain text")
        }
        defer { free(html) }
        return Array(UnsafeRawBufferPointer(start: html, count: strlen(html)))
    }
}

/// The offset at which the text of a page begins.
package struct PageMark: Sendable {
    package let offset: Int
    /// One-based.
    package let page: Int
}

/// What the reader of a format finds in a file.
struct Extract {
    static let struckTextWarning: Message = "left out text that is struck through"

    var paragraphs: [Paragraph]
    var warnings: [Message] = []
}
