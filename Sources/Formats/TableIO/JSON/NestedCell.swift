package import QuorumCore

/// A list or an object in a cell: JSON, or what Python prints, as in a CSV file from pandas.
package struct NestedCell {
    /// Valid JSON.
    package let json: [UInt8]

    /// Returns nil if the cell is anything else.
    package init?(_ cell: UnsafeRawBufferPointer) {
        guard let first = cell.first, let last = cell.last,
            first == UInt8(ascii: "[") && last == UInt8(ascii: "]")
                || first == UInt8(ascii: "{") && last == UInt8(ascii: "}")
        else { return nil }
        if Self.isJSON(cell) {
            json = Array(cell)
        } else if let converted = PythonLiteral.json(cell), converted.withUnsafeBytes(Self.isJSON) {
            json = converted
        } else {
            return nil
        }
    }

    private init(json: [UInt8]) { self.json = json }

    /// Whether the bytes are a JSON array or object.
    package static func isJSON(_ bytes: UnsafeRawBufferPointer) -> Bool {
        guard bytes.first == UInt8(ascii: "[") || bytes.first == UInt8(ascii: "{") else { return false }
        var cursor = JSONCursor(bytes.assumingMemoryBound(to: UInt8.self))
        return (try? cursor.skipValue()) != nil && cursor.isAtEnd
    }

    package var isList: Bool { json.first == UInt8(ascii: "[") }

    package var isObject: Bool { json.first == UInt8(ascii: "{") }
    package var isNull: Bool { json.first == UInt8(ascii: "n") }

    /// The strings and numbers in it, however deeply they are nested.
    package func text(separator: Unicode.Scalar) -> [UInt8] {
        var text: [UInt8] = []
        read { (cursor) throws(JSONError) in try cursor.appendLeaves(to: &text, separator: UInt8(ascii: separator)) }
        return text
    }

    /// The text of each element of a list. An object counts as one element.
    package var elements: [[UInt8]] {
        guard isList else { return [text(separator: " ")] }
        var elements: [[UInt8]] = []
        read { (cursor) throws(JSONError) in
            try cursor.forEachElement { (cursor) throws(JSONError) in
                var text: [UInt8] = []
                try cursor.appendLeaves(to: &text, separator: UInt8(ascii: " "))
                elements.append(text)
            }
        }
        return elements
    }

    /// The elements of a list, or else the value itself.
    package var children: [NestedCell] {
        guard isList else { return [self] }
        var children: [NestedCell] = []
        read { (cursor) throws(JSONError) in
            try cursor.forEachElement { (cursor) throws(JSONError) in
                let start = cursor.position
                try cursor.skipValue()
                children.append(NestedCell(json: Array(cursor.slice(from: start))))
            }
        }
        return children
    }

    /// The content of a string, and the JSON of anything else.
    ///
    /// - Throws: If the string has an escape that stands for no character.
    package func cell() throws(JSONError) -> [UInt8] {
        guard json.first == .quote else { return json }
        return try json.withUnsafeBufferPointer { (bytes) throws(JSONError) in
            var (cursor, text) = (JSONCursor(bytes), [UInt8]())
            try cursor.readString(into: &text)
            return text
        }
    }

    /// The list or object that a string holds, or else the value itself.
    package var unpacked: NestedCell {
        guard json.first == .quote, let text = try? cell() else { return self }
        return Array(text.drop { $0 <= 0x20 }.reversed().drop { $0 <= 0x20 }.reversed()).withUnsafeBytes {
            NestedCell($0)
        } ?? self
    }

    /// The members of an object; none for a list.
    package var members: [(key: String, value: NestedCell)] {
        guard isObject else { return [] }
        var members: [(key: String, value: NestedCell)] = []
        read { (cursor) throws(JSONError) in
            try cursor.forEachMember { (cursor, key) throws(JSONError) in
                let start = cursor.position
                try cursor.skipValue()
                members.append(
                    (String(decoding: key, as: UTF8.self), NestedCell(json: Array(cursor.slice(from: start)))))
            }
        }
        return members
    }

    package func member(_ key: String) -> NestedCell? { members.first { $0.key == key }?.value }

    private func read(_ body: (inout JSONCursor) throws(JSONError) -> Void) {
        json.withUnsafeBufferPointer { bytes in
            var cursor = JSONCursor(bytes)
            // The JSON was validated, except for escapes that stand for no character.
            try? body(&cursor)
        }
    }
}
