/// Rewrites the syntax that means something else in HTML than in XML, so that one parser reads both.
///
/// An XML parser would refuse the many e-books that are not well-formed or use HTML's named references.
enum XHTML {
    private static let prefixes = ["m:", "mml:", "svg:", "html:", "xhtml:"]

    static func isDeclared(in page: [UInt8]) -> Bool {
        page.starts(with: "<?xml".utf8) || page.prefix(1024).contains("www.w3.org/1999/xhtml".utf8)
    }

    /// Expands empty elements such as `<title/>`, escapes CDATA, and removes DTD subsets and common prefixes.
    static func asHTML(_ page: [UInt8]) -> [UInt8] {
        var html: [UInt8] = []
        var rest = page[...]
        func take(through end: String) -> ArraySlice<UInt8> {
            let first = end.utf8.first
            let start = rest.indices.first { rest[$0] == first && rest[$0...].starts(with: end.utf8) }
            let taken = rest[..<(start.map { $0 + end.utf8.count } ?? rest.endIndex)]
            rest = rest[taken.endIndex...]
            return taken
        }
        while let start = rest.firstIndex(of: UInt8(ascii: "<")) {
            html += rest[..<start]
            rest = rest[start...]
            let tag = tag(atStartOf: rest)
            if rest.starts(with: "<!--".utf8) {
                html += take(through: "-->")
            } else if rest.starts(with: "<![CDATA[".utf8) {
                html += take(through: "]]>").dropFirst(9).dropLast(3).flatMap {
                    "<&".utf8.contains($0) ? Array("&#\($0);".utf8) : [$0]
                }
            } else if tag.starts(with: "<!DOCTYPE".utf8), tag.trimmed.last == UInt8(ascii: "[") {
                _ = (take(through: "]"), take(through: ">"))
            } else {
                rest = rest[tag.endIndex...]
                html += rewritten(tag)
                // The parser takes the content of these as it is.
                for name in ["script", "style"] where self.name(in: tag.dropFirst()).elementsEqual(name.utf8) {
                    if !isEmptyElement(tag) { html += take(through: "</\(name)") }
                }
            }
        }
        return html + rest
    }

    /// Ends with the first `>` outside of quotes, or before the next `<`.
    private static func tag(atStartOf text: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
        var quote: UInt8?
        for index in text.indices.dropFirst() {
            switch text[index] {
            case UInt8(ascii: "<"): return text[..<index]
            case UInt8(ascii: ">") where quote == nil: return text[...index]
            case quote: quote = nil
            case UInt8(ascii: "\""), UInt8(ascii: "'"): quote = quote ?? text[index]
            default: break
            }
        }
        return text
    }

    private static func rewritten(_ tag: ArraySlice<UInt8>) -> [UInt8] {
        let opening = Array(tag.prefix(tag.starts(with: "</".utf8) ? 2 : 1))
        var body = tag.dropFirst(opening.count)
        if let prefix = prefixes.first(where: { body.starts(with: $0.utf8) }) { body = body.dropFirst(prefix.count) }
        let name = String(decoding: name(in: body), as: UTF8.self).lowercased()
        // HTML ignores the end tag of a void element, but reads `</br>` as another break.
        if name == "br" { return opening.count == 2 ? [] : opening + body }
        guard isEmptyElement(tag), body.first?.isLetter == true else { return opening + body }
        return opening + body.dropLast(2) + Array("></\(name)>".utf8)
    }

    private static func isEmptyElement(_ tag: ArraySlice<UInt8>) -> Bool { tag.suffix(2).elementsEqual("/>".utf8) }

    private static func name(in body: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
        body.prefix { !$0.isBlank && $0 != UInt8(ascii: "/") && $0 != UInt8(ascii: ">") }
    }
}
