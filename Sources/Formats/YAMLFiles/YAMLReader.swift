internal import CYaml
internal import QuorumCore

/// Reads YAML that anybody may have written.
///
/// It takes the events of Yams's LibYAML. Yams's own tree expands an alias in a key before its size can be checked.
package struct YAMLReader {
    /// The default limits, which are ample for a file that somebody has written.
    package static let maxDepth = 20
    /// Aliases let a small file stand for a huge tree.
    package static let maxSize = 64 << 20
    private static let sizeOfNode = 8

    private typealias Node = (value: YAMLNode, height: Int)

    private let parser: UnsafeMutablePointer<yaml_parser_t>
    private let maxSize: Int
    private let maxDepth: Int
    private var anchors: [String: (node: Node, size: Int)] = [:]
    private var size = 0
    private var mark = yaml_mark_t()

    /// - Parameter maxSize: In bytes, with all aliases expanded.
    package static func node(of text: String, maxSize: Int = YAMLReader.maxSize, maxDepth: Int = YAMLReader.maxDepth)
        throws(YAMLError) -> YAMLNode
    {
        let parser = UnsafeMutablePointer<yaml_parser_t>.allocate(capacity: 1)
        defer { parser.deallocate() }
        yaml_parser_initialize(parser)
        defer { yaml_parser_delete(parser) }
        // The parser keeps the pointer.
        let bytes = UnsafeMutableBufferPointer<UInt8>.allocate(capacity: text.utf8.count + 1)
        defer { bytes.deallocate() }
        _ = bytes.initialize(from: (text + "\n").utf8)
        yaml_parser_set_input_string(parser, bytes.baseAddress, bytes.count)
        var reader = YAMLReader(parser, maxSize: maxSize, maxDepth: maxDepth)
        let root = try reader.next(depth: 0)
        guard try reader.next(depth: 0) == nil else { throw reader.error("a second document begins; keep only one") }
        return root?.value ?? YAMLNode(content: .null, origin: .line(1))
    }

    private init(_ parser: UnsafeMutablePointer<yaml_parser_t>, maxSize: Int, maxDepth: Int) {
        self.parser = parser
        self.maxSize = maxSize
        self.maxDepth = maxDepth
    }

    /// Returns nil at the end of a list, a mapping or the text.
    private mutating func next(depth: Int, isKey: Bool = false) throws(YAMLError) -> Node? {
        var event = yaml_event_t()
        guard yaml_parser_parse(parser, &event) == 1 else {
            mark = parser.pointee.problem_mark
            throw error(
                YAMLError.explanation(
                    of: parser.pointee.problem.map { String(cString: $0) } ?? "unknown error",
                    opening: parser.pointee.context_mark.line + 1,
                    isAtTab: parser.pointee.buffer.pointer?.pointee == UInt8(ascii: "\t")))
        }
        defer { yaml_event_delete(&event) }
        mark = event.start_mark
        let sizeBefore = size
        let origin = YAMLNode.Origin.line(mark.line + 1)
        try grow(by: Self.sizeOfNode, depth: depth)
        let (content, height): (YAMLNode.Content, Int)
        let anchor: UnsafeMutablePointer<UInt8>?
        switch event.type {
        case YAML_STREAM_START_EVENT, YAML_DOCUMENT_START_EVENT, YAML_DOCUMENT_END_EVENT: return try next(depth: depth)
        case YAML_ALIAS_EVENT:
            guard let known = anchors[String(cString: event.data.alias.anchor)] else {
                throw error("an alias has no anchor; put a value that starts with * in quotes")
            }
            try grow(by: known.size, depth: depth + known.node.height)
            return (YAMLNode(content: known.node.value.content, origin: origin), known.node.height)
        case YAML_SCALAR_EVENT:
            let scalar = event.data.scalar
            try grow(by: scalar.length, depth: depth)
            let text = String(decoding: UnsafeBufferPointer(start: scalar.value, count: scalar.length), as: UTF8.self)
            let isNull = !isKey && scalar.style == YAML_PLAIN_SCALAR_STYLE && ["", "~", "null"].contains(text)
            content = isNull ? .null : .scalar(text)
            height = 0
            anchor = scalar.anchor
        case YAML_SEQUENCE_START_EVENT:
            (content, height) = try list(depth: depth + 1)
            anchor = event.data.sequence_start.anchor
        case YAML_MAPPING_START_EVENT:
            (content, height) = try mapping(depth: depth + 1)
            anchor = event.data.mapping_start.anchor
        default: return nil
        }
        let node = (YAMLNode(content: content, origin: origin), height)
        if let anchor { anchors[String(cString: anchor)] = (node, size - sizeBefore) }
        return node
    }

    private mutating func list(depth: Int) throws(YAMLError) -> (YAMLNode.Content, height: Int) {
        var elements: [Node] = []
        while let element = try next(depth: depth) { elements.append(element) }
        return (.list(elements.map(\.value)), 1 + (elements.map(\.height).max() ?? 0))
    }

    /// A value gets the line of its key.
    private mutating func mapping(depth: Int) throws(YAMLError) -> (YAMLNode.Content, height: Int) {
        var members = [YAMLNode.Member]()
        var keys = Set<String>()
        var height = 0
        while let key = try next(depth: depth, isKey: true) {
            guard let name = key.value.text else { throw error("a key is no text; put it in quotes") }
            guard keys.insert(name).inserted else { throw error("the key '\(name.prefix(40))' is repeated; keep one") }
            let member = try next(depth: depth)
            members.append((name, YAMLNode(content: member?.value.content ?? .null, origin: key.value.origin)))
            height = max(height, member?.height ?? 0)
        }
        if let index = members.firstIndex(where: { $0.key == "<<" }) {
            let merged = members.remove(at: index).value
            for defaults in merged.elements ?? [merged] {
                guard let defaults = defaults.members else {
                    throw error("<< merges no mapping; give it the alias of one")
                }
                members += defaults.filter { keys.insert($0.key).inserted }
            }
        }
        return (.mapping(members), 1 + height)
    }

    private mutating func grow(by bytes: Int, depth: Int) throws(YAMLError) {
        size += bytes
        if size > maxSize || depth > maxDepth { throw error(nil) }
    }

    private func error(_ problem: Message?) -> YAMLError {
        YAMLError(line: mark.line + 1, column: mark.column + 1, problem: problem)
    }
}
