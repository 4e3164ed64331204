import CExpat

/// An XML element of a labeling configuration.
struct ConfigTag {
    /// The tag's name in lowercase, since Label Studio ignores its case.
    let type: String
    let attributes: [String: String]
    /// The index of the enclosing tag.
    let parent: Int?

    subscript(_ attribute: String) -> String? { attributes[attribute].flatMap { $0.isEmpty ? nil : $0 } }

    /// All tags of a document, in order.
    static func all(in xml: String) throws(LabelConfigError) -> [ConfigTag] {
        guard quorum_expat_load() == nil, let parser = XML_ParserCreate("UTF-8") else {
            throw LabelConfigError("A labeling configuration needs the library Expat; ask the server's operator.")
        }
        defer { XML_ParserFree(parser) }
        let collector = Unmanaged.passRetained(Collector())
        defer { collector.release() }
        XML_SetUserData(parser, collector.toOpaque())
        XML_SetElementHandler(
            parser, { context, name, attributes in Collector.from(context).open(name!, attributes: attributes!) },
            { context, _ in Collector.from(context).close() })
        guard XML_Parse(parser, xml, Int32(xml.utf8.count), 1) == XML_STATUS_OK else {
            let reason = XML_ErrorString(XML_GetErrorCode(parser)).map { String(cString: $0) } ?? "unknown error"
            let line = XML_GetCurrentLineNumber(parser)
            throw LabelConfigError("The labeling configuration is not valid XML; correct line \(line) (\(reason)).")
        }
        return collector.takeUnretainedValue().tags
    }
}

/// The user data for Expat's callbacks.
private final class Collector {
    private(set) var tags: [ConfigTag] = []
    private var current: Int?

    static func from(_ context: UnsafeMutableRawPointer?) -> Collector {
        Unmanaged<Collector>.fromOpaque(context!).takeUnretainedValue()
    }

    /// - Parameter list: Names and values in turn, up to a null pointer.
    func open(_ name: UnsafePointer<CChar>, attributes list: UnsafeMutablePointer<UnsafePointer<CChar>?>) {
        var attributes: [String: String] = [:]
        var cursor = list
        while let key = cursor[0], let value = cursor[1] {
            attributes[String(cString: key)] = String(cString: value)
            cursor += 2
        }
        tags.append(ConfigTag(type: String(cString: name).lowercased(), attributes: attributes, parent: current))
        current = tags.count - 1
    }

    func close() { current = current.flatMap { tags[$0].parent } }
}
