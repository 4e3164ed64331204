internal import DatasetReader
internal import QuorumCore
internal import TableIO

extension JSONTree {
    /// Leaves room below the parser's limit for the objects in which a value is stored and served.
    private static let maxStoredDepth = 10

    /// The list or object that a string holds, or else the value itself. What is nested too deeply stays a JSON text.
    ///
    /// - Parameter verbatim: The names of members that stay a JSON text at any depth.
    func unpacked(verbatim: Set<String> = []) -> JSONTree {
        guard var text = text?.trimmed, let cell = text.withUTF8({ NestedCell(UnsafeRawBufferPointer($0)) }) else {
            return self
        }
        let tree: JSONTree? = cell.json.withUnsafeBufferPointer { bytes in
            var cursor = JSONCursor(bytes)
            return try? Self.read(&cursor, levels: Self.maxStoredDepth, verbatim)
        }
        return tree ?? self
    }

    private static func read(
        _ cursor: inout JSONCursor, levels: Int, _ verbatim: Set<String>
    ) throws(JSONError) -> JSONTree {
        let isList = cursor.peek == UInt8(ascii: "[")
        let isObject = cursor.peek == UInt8(ascii: "{")
        if isList, levels > 0 {
            var elements: [JSONTree] = []
            try cursor.forEachElement { (cursor) throws(JSONError) in
                elements.append(try read(&cursor, levels: levels - 1, verbatim))
            }
            return .array(elements)
        }
        if isObject, levels > 0 {
            var members: [String: JSONTree] = [:]
            try cursor.forEachMember { (cursor, key) throws(JSONError) in
                let name = String(decoding: key, as: UTF8.self)
                members[name] = try read(&cursor, levels: verbatim.contains(name) ? 0 : levels - 1, verbatim)
            }
            return .object(members)
        }
        let start = cursor.position
        try cursor.skipValue()
        let text = String(decoding: cursor.slice(from: start), as: UTF8.self)
        return isList || isObject ? .string(text) : JSONTree(text) ?? .string(text)
    }

    /// The first of these members that is not null.
    func member(_ names: String...) -> JSONTree? { names.compactMap { self[$0] }.first { $0 != .null } }

    var isBlank: Bool {
        guard let text else { return self == .null }
        return !(0x21..<0x7F).contains(text.utf8.first ?? 0) && text.allSatisfy(\.isWhitespace)
    }

    var containsNUL: Bool {
        text?.containsNUL ?? elements?.contains(where: \.containsNUL) ?? members?.values.contains(where: \.containsNUL)
            ?? false
    }
}
