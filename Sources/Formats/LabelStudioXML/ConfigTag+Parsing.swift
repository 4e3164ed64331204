import CExpat
import QuorumCore

extension ConfigTag {
    private static let maxTags = 20_000
    private static let maxDepth = 50

    /// All tags of a document, in order.
    package static func all(in xml: String) throws(LabelConfigError) -> [ConfigTag] {
        // Entities could expand to far more than the length that was checked.
        guard xml.utf8.firstRange(of: "<!DOCTYPE".utf8) == nil else {
            throw LabelConfigError("The labeling configuration has a DOCTYPE; remove it.")
        }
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
        XML_SetCharacterDataHandler(parser) { context, text, length in
            Collector.from(context).add(UnsafeRawBufferPointer(start: text, count: Int(length)))
        }
        guard XML_Parse(parser, xml, Int32(xml.utf8.count), 1) == XML_STATUS_OK else {
            let reason = XML_ErrorString(XML_GetErrorCode(parser)).map { String(cString: $0) } ?? "unknown error"
            let line = XML_GetCurrentLineNumber(parser)
            throw LabelConfigError("The labeling configuration is not valid XML; correct line \(line) (\(reason)).")
        }
        let tags = collector.takeUnretainedValue().tags
        guard tags.count <= maxTags, tags.indices.allSatisfy({ tags.lineage(of: $0).count <= maxDepth }) else {
            throw LabelConfigError(
                "The labeling configuration has more than \(maxTags) tags or \(maxDepth) levels; simplify it.")
        }
        return tags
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
            attributes[String(cString: key).lowercased()] = String(cString: value)
            cursor += 2
        }
        tags.append(ConfigTag(type: String(cString: name).lowercased(), attributes: attributes, parent: current))
        current = tags.count - 1
    }

    func add(_ text: UnsafeRawBufferPointer) {
        if let current { tags[current].content += String(decoding: text, as: UTF8.self) }
    }

    func close() { current = current.flatMap { tags[$0].parent } }
}
