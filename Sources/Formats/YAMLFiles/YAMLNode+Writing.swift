internal import QuorumCore
internal import Yams

extension YAMLNode {
    /// The words that YAML readers take for nulls or booleans.
    private static let reservedWords: Set = ["", "~", "null", "yes", "no", "on", "off"]

    package func yaml() throws -> String { try Yams.serialize(node: node, width: 110, allowUnicode: true) }

    /// The value in block style, for other tools to read. No scalar spans lines, and every key stays a text.
    package var blockYAML: String {
        do {
            return try Yams.serialize(node: blockNode, width: -1, allowUnicode: true)
        } catch {
            preconditionFailure("LibYAML refuses only invalid UTF-8, which no string holds: \(error)")
        }
    }

    /// A value in block style, with sorted keys.
    package static func yaml(encoding value: some Encodable) throws -> String {
        let encoder = YAMLEncoder()
        encoder.options.sortKeys = true
        encoder.options.allowUnicode = true
        return try encoder.encode(value)
    }

    /// A text as it can stand anywhere within one line of YAML, in quotes unless it is a plain word or integer.
    package static func inline(_ text: String) -> String {
        let scalars = text.unicodeScalars
        let isWord =
            scalars.first?.properties.isAlphabetic == true && scalars.last != " "
            && scalars.allSatisfy { $0.properties.isAlphabetic || " 0123456789_-./".unicodeScalars.contains($0) }
        if isWord && !reservedWords.contains(text.lowercased()) || Int(text)?.description == text { return text }
        let escaped = scalars.map { scalar -> String in
            switch scalar.properties.generalCategory {
            case .control, .format, .lineSeparator, .paragraphSeparator, .unassigned:
                let digits = String(scalar.value, radix: 16)
                return "\\U" + String(repeating: "0", count: 8 - digits.count) + digits
            default: return (scalar == "\"" || scalar == "\\" ? "\\" : "") + String(scalar)
            }
        }
        return "\"" + escaped.joined() + "\""
    }

    /// Texts as a list within one line.
    package static func inline(_ texts: [String]) -> String { "[" + texts.map(inline).joined(separator: ", ") + "]" }

    private var node: Node {
        switch content {
        case .null: return Node("null", Tag(.null))
        case .scalar(let text): return style == .quoted ? Node(text, Tag(.str), .doubleQuoted) : Self.node(text)
        case .list(let elements): return Node(elements.map(\.node), Tag(.seq), .flow)
        case .mapping(let members):
            let isFlat = members.allSatisfy { $0.value.text != nil }
            let pairs: [(Node, Node)] = members.map { (Self.node($0.key), $0.value.node) }
            return Node(pairs, Tag(.map), isFlat ? .flow : .block)
        }
    }

    private var blockNode: Node {
        switch content {
        case .null, .scalar: return node
        case .list(let elements): return Node(elements.map(\.blockNode), Tag(.seq), style == .flow ? .flow : .block)
        case .mapping(let members):
            let pairs: [(Node, Node)] = members.map { (Self.keyNode($0.key), $0.value.blockNode) }
            return Node(pairs, Tag(.map), .block)
        }
    }

    /// Quotes a key unless it is a name in snake case that no version of YAML takes for another type.
    private static func keyNode(_ key: String) -> Node {
        let letters = UInt8(ascii: "a")...UInt8(ascii: "z")
        let startsWithLetter = key.utf8.first.map(letters.contains) == true
        let isName = key.utf8.allSatisfy { letters.contains($0) || $0.isASCIIDigit || $0 == UInt8(ascii: "_") }
        let isBoolean = ["true", "false", "y", "n"].contains(key)
        return startsWithLetter && isName && !isBoolean ? node(key) : quoted(key).node
    }

    private static func node(_ text: String) -> Node {
        Node(text, Tag(.str), reservedWords.contains(text.lowercased()) || text == "<<" ? .doubleQuoted : .any)
    }
}
