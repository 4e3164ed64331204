package import TableIO

/// A format of running text. The raw value appears in `source.json`.
package enum DocumentFormat: String, Sendable {
    case plain = "text"
    case markdown
    case html
    case docx
    case pdf
    case epub

    package var isBinary: Bool { self == .docx || self == .pdf || self == .epub }

    /// Infers the format from the file extension. Fails for any other extension, and if there is none.
    package init?(fileName: String) {
        switch fileName.split(separator: "/").last?.split(separator: ".").dropFirst().last?.lowercased() {
        case "txt", "text": self = .plain
        case "md", "markdown": self = .markdown
        case "html", "htm", "xhtml": self = .html
        case "docx": self = .docx
        case "pdf": self = .pdf
        case "epub": self = .epub
        default: return nil
        }
    }

    /// The format of a file whose content is of a known kind. Fails if that is not a document.
    package init?(_ kind: FileKind, fileName: String) {
        let named = Self(fileName: fileName)
        switch kind {
        case .pdf: self = .pdf
        case .docx: self = .docx
        case .epub: self = .epub
        // A damaged zip file has no list of its parts.
        case .archive where named == .docx: self = .docx
        case .archive where named == .epub: self = .epub
        case .webPage where !kind.isPlaceholder(named: fileName) || !fileName.contains("."):
            self = named == .markdown ? .markdown : .html
        default: return nil
        }
    }
}
