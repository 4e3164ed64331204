internal import CLexbor
internal import QuorumCore
internal import TableIO

/// A start tag.
struct HTMLTag {
    /// In lower case, as are the names of the attributes.
    let name: String
    let attributes: [String: String]
}

/// Receives the elements and texts of a page in document order. Every element has an end.
protocol HTMLHandler: AnyObject {
    /// - Returns: false to stop reading.
    func start(_ tag: HTMLTag) -> Bool
    func end()
    func text(_ utf8: UnsafeBufferPointer<UInt8>)
}

/// Parses HTML with Lexbor, which builds the same tree as a browser.
enum HTMLParser {
    /// The standard's algorithm takes time in proportion to the depth for many tags.
    private static let maxDepth = 2000
    /// The limits are checked after this many bytes.
    private static let chunkLength = 256

    /// - Parameter utf8: Valid UTF-8, whatever the page declares.
    static func parse(_ utf8: [UInt8], name: String, into handler: any HTMLHandler) throws(TableError) {
        guard let parser = lxb_html_parser_create(), lxb_html_parser_init(parser) == LXB_STATUS_OK.rawValue else {
            fatalError("out of memory")
        }
        defer { lxb_html_parser_destroy(parser) }
        lxb_html_parser_scripting_set(parser, true)
        lxb_html_parser_dom_opt_set(parser, LXB_DOM_DOCUMENT_OPT_WO_EVENTS.rawValue)
        guard let document = lxb_html_parse_chunk_begin(parser) else { fatalError("out of memory") }
        defer { lxb_html_document_destroy(document) }
        if let problem = utf8.withUnsafeBufferPointer({ build(document, from: $0, with: parser) }) {
            throw TableError(.malformed, name, problem)
        }
        walk(quorum_html_root(document), handler)
    }

    /// Returns the reason if the tree cannot be built.
    private static func build(
        _ document: UnsafeMutablePointer<lxb_html_document_t>, from html: UnsafeBufferPointer<UInt8>,
        with parser: UnsafeMutablePointer<lxb_html_parser_t>
    ) -> Message? {
        let tooLarge: Message = "its elements need too much memory; save it from a browser as text"
        // Formatting that is never closed is copied into each later paragraph, so a small page can have a huge tree.
        let maxBytes = min((64 << 20) + 100 * html.count, 2 << 30)
        let pools = [document.pointee.dom_document.mraw, document.pointee.dom_document.text].map { $0!.pointee.mem! }
        for start in stride(from: 0, to: html.count, by: chunkLength) {
            let length = min(chunkLength, html.count - start)
            guard lxb_html_parse_chunk_process(parser, html.baseAddress! + start, length) == LXB_STATUS_OK.rawValue,
                pools.reduce(0, { $0 + $1.pointee.chunk_length * $1.pointee.chunk_min_size }) <= maxBytes
            else { return tooLarge }
            guard parser.pointee.tree.pointee.open_elements.pointee.length <= maxDepth else {
                return "its elements are nested more than \(maxDepth) deep; save it from a browser as text"
            }
        }
        return lxb_html_parse_chunk_end(parser) == LXB_STATUS_OK.rawValue ? nil : tooLarge
    }

    private static func walk(_ root: UnsafeMutablePointer<lxb_dom_node_t>, _ handler: any HTMLHandler) {
        var (parent, next) = (root, root.pointee.first_child)
        while next != nil || parent != root {
            guard let node = next else {
                handler.end()
                (parent, next) = (parent.pointee.parent, parent.pointee.next)
                continue
            }
            next = node.pointee.next
            if let element = quorum_html_element(node) {
                guard handler.start(tag(of: element)) else { return }
                (parent, next) = (node, node.pointee.first_child)
            } else if let text = quorum_html_text(node)?.pointee {
                handler.text(UnsafeBufferPointer(start: text.data, count: text.length))
            }
        }
    }

    private static func tag(of element: UnsafeMutablePointer<lxb_dom_element_t>) -> HTMLTag {
        var attributes: [String: String] = [:]
        var next = element.pointee.first_attr
        while let attribute = next {
            attributes[string { lxb_dom_attr_local_name(attribute, &$0) }] = string {
                lxb_dom_attr_value(attribute, &$0)
            }
            next = attribute.pointee.next
        }
        return HTMLTag(name: string { lxb_dom_element_local_name(element, &$0) }, attributes: attributes)
    }

    private static func string(_ read: (_ length: inout Int) -> UnsafePointer<UInt8>?) -> String {
        var length = 0
        guard let start = read(&length) else { return "" }
        return String(decoding: UnsafeBufferPointer(start: start, count: length), as: UTF8.self)
    }
}
