internal import QuorumCore
internal import TableIO

/// Finds the text of an EPUB 2 or 3 file: its chapters in reading order.
enum EPUBBook {
    static func extract(path: String, name: String, encoding: String?) throws(TableError) -> Extract {
        let damaged = TableError(.malformed, name, "it is not an EPUB, or is incomplete; get a fresh copy")
        guard let file = try? ZippedXML(path: path, name: name), let book = try EPUBPackage(file) else { throw damaged }
        let chapters = book.chapters
        guard !chapters.contains(where: { book.encrypted.contains($0.path) }) else {
            throw TableError(.unreadable, name, "this e-book is encrypted (DRM); use a copy without DRM")
        }
        let paths = chapters.filter(\.isHTML).map(\.path)
        let contents = try file.contents(of: Set(paths), maxBytes: Document.maxTextBytes)
        let pages = WebPage(isBook: true)
        for content in paths.compactMap({ contents[$0] }) {
            try pages.read(DecodedFile.utf8(ofChapter: content, encoding: encoding), name: name)
        }
        var extract = pages.extract()
        let missing = paths.filter { contents[$0] == nil }
        guard !extract.paragraphs.isEmpty else {
            guard missing.isEmpty else { throw damaged }
            throw TableError(.empty, name, "this e-book has no text; if its pages are images, run OCR on them first")
        }
        if let example = missing.first {
            extract.warnings.append(
                "it lacks chapters that it lists, such as \(example) (chapters: \(missing.count)); get a fresh copy")
        }
        if let example = chapters.first(where: { !$0.isHTML })?.path {
            let count = chapters.count - paths.count
            extract.warnings.append("left out chapters that are not HTML, such as \(example) (chapters: \(count))")
        }
        return extract
    }
}
