/// A parsed JSON value, for small documents such as stored answers and other tools' records.
package enum JSONTree: Sendable, Equatable {
    /// The rules by which a text is parsed.
    package enum Dialect {
        case document
        /// Those of `JSONDecoder`, which reads the other bodies: the first of two equal keys wins, trailing commas are
        /// allowed, and numbers are strict and finite. The limit of depth is `JSONNesting.maxDepth`.
        case requestBody
    }

    case null
    case bool(Bool)
    /// The number's source text, so that no precision is lost.
    case number(String)
    case string(String)
    case array([JSONTree])
    case object([String: JSONTree])

    /// Returns nil if `text` is not JSON or is nested more than 16 levels deep.
    ///
    /// The last of two equal keys wins. Trailing commas, `NaN` and `Infinity` are rejected. Numbers may take any
    /// decimal form that `Double` parses, such as `.5` or `+1`.
    package init?(_ text: String) {
        var text = text
        guard let tree = text.withUTF8({ JSONTree($0, as: .document) }) else { return nil }
        self = tree
    }

    package init?(_ bytes: UnsafeBufferPointer<UInt8>, as dialect: Dialect) {
        var cursor = JSONCursor(bytes, allowsTrailingCommas: dialect == .requestBody)
        cursor.skipWhitespace()
        let tree = try? cursor.readTree(dialect, depth: 0)
        cursor.skipWhitespace()
        guard let tree, cursor.isAtEnd else { return nil }
        self = tree
    }

    package init(integer: Int) { self = .number(String(integer)) }

    package subscript(_ name: String) -> JSONTree? {
        if case .object(let members) = self { members[name] } else { nil }
    }

    package var integer: Int? {
        if case .number(let text) = self { Int(text) } else { nil }
    }

    package var text: String? {
        if case .string(let text) = self { text } else { nil }
    }

    /// The source text of a number.
    package var numeral: String? {
        if case .number(let text) = self { text } else { nil }
    }

    /// The value as compact JSON with sorted keys.
    package var json: String {
        var json = JSONBuilder()
        append(to: &json)
        return json.text
    }

    private func append(to json: inout JSONBuilder) {
        switch self {
        case .null: json.null()
        case .bool(let flag): json.bool(flag)
        case .number(let text): json.raw(text)
        case .string(let text): json.string(text)
        case .array(let elements):
            json.array { json in
                for element in elements { element.append(to: &json) }
            }
        case .object(let members):
            json.object { json in
                for member in members.sorted(by: { $0.key < $1.key }) {
                    json.key(member.key)
                    member.value.append(to: &json)
                }
            }
        }
    }

    package var members: [String: JSONTree]? {
        if case .object(let members) = self { members } else { nil }
    }

    package var elements: [JSONTree]? {
        if case .array(let elements) = self { elements } else { nil }
    }
}

extension JSONCursor {
    private static let maxTreeDepth = 16

    fileprivate mutating func readTree(_ dialect: JSONTree.Dialect, depth: Int) throws(JSONError) -> JSONTree {
        guard depth <= (dialect == .document ? Self.maxTreeDepth : JSONNesting.maxDepth) else {
            throw JSONError("values are nested too deeply")
        }
        switch peek {
        case UInt8(ascii: "\""):
            var text: [UInt8] = []
            try readString(into: &text)
            return .string(String(decoding: text, as: UTF8.self))
        case UInt8(ascii: "["):
            var elements: [JSONTree] = []
            try forEachElement { (cursor) throws(JSONError) in
                elements.append(try cursor.readTree(dialect, depth: depth + 1))
            }
            return .array(elements)
        case UInt8(ascii: "{"):
            var members: [String: JSONTree] = [:]
            try forEachMember { (cursor, key) throws(JSONError) in
                let name = String(decoding: key, as: UTF8.self)
                let value = try cursor.readTree(dialect, depth: depth + 1)
                if dialect == .document || members.index(forKey: name) == nil { members[name] = value }
            }
            return .object(members)
        case UInt8(ascii: "t"), UInt8(ascii: "f"), UInt8(ascii: "n"):
            return try readLiteral().map(JSONTree.bool) ?? .null
        default:
            let start = position
            if dialect == .requestBody {
                _ = try skipNumber()
            } else {
                while "+-.0123456789Ee".utf8.contains(peek) { position += 1 }
            }
            let number = String(decoding: slice(from: start), as: UTF8.self)
            guard let value = Double(number), value.isFinite || dialect == .document else { throw missing(.value) }
            return .number(number)
        }
    }
}
