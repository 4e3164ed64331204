internal import QuorumCore
internal import TableIO

/// Finds the text of a DOCX file: its body with tracked changes accepted, and then its footnotes and endnotes.
enum WordDocument {
    /// A novel has about 10 MiB of XML.
    private static let maxPartBytes = 256 << 20

    static func extract(path: String, name: String) throws(TableError) -> Extract {
        guard let file = try? ZippedXML(path: path, name: name), let main = file.parts.first(where: FileKind.isWordBody)
        else { throw TableError(.malformed, name, "it is not a Word document, or is incomplete; get a fresh copy") }
        let styles = WordStyles()
        if let part = file.parts.first(where: ["word/styles.xml", "word/styles2.xml"].contains) {
            try file.read(part, into: styles, maxBytes: maxPartBytes)
        }
        let body = WordPart(styles: styles)
        try file.read(main, into: body, maxBytes: maxPartBytes)
        var extract = Extract(paragraphs: body.paragraphs)
        var hasStruckText = body.hasStruckText
        for (part, ids) in [("word/footnotes.xml", body.footnotes), ("word/endnotes.xml", body.endnotes)] {
            guard !ids.isEmpty, file.parts.contains(part) else { continue }
            let notes = WordPart(styles: styles, notes: ids)
            try file.read(part, into: notes, maxBytes: maxPartBytes)
            extract.paragraphs += notes.paragraphs
            hasStruckText = hasStruckText || notes.hasStruckText
        }
        guard !extract.paragraphs.isEmpty else {
            let hasImages = file.parts.contains { $0.contains("media/") }
            throw TableError(
                .empty, name,
                hasImages
                    ? "it has images but no text; run OCR on them first"
                    : "it has no text; check that it is the right file")
        }
        if body.hasChanges { extract.warnings.append("it has tracked changes, and was read as if all were accepted") }
        if hasStruckText { extract.warnings.append(Extract.struckTextWarning) }
        if body.hasComments { extract.warnings.append("left out its comments") }
        if body.hasAttachedText {
            extract.warnings.append("left out text that is attached in another format; save it again with Word")
        }
        if body.embeddedObjects > 0 {
            extract.warnings.append("left out charts, diagrams and embedded files (objects: \(body.embeddedObjects))")
        }
        return extract
    }
}
