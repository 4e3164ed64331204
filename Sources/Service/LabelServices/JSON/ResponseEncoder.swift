import QuorumCore

/// Encodes the API's responses as `JSONEncoder.api` would, in a fraction of its time.
///
/// A response has only the types that `JSONSchema` describes, so `Data`, `Date`, `Decimal` and `URL` get no special form.
package enum ResponseEncoder {
    /// - Throws: `EncodingError` for a number that is infinite or NaN.
    package static func encode(_ value: some Encodable) throws -> ArraySlice<UInt8> {
        let root = Node()
        try root.encode(value)
        var json = JSONBuilder()
        root.write(to: &json)
        return json.written
    }
}

/// One value of the response. The values form a tree, because an object's keys are sorted before they are written.
private final class Node: Encoder {
    private enum Content {
        /// A number, `true`, `false` or `null`.
        case token(String)
        case string(String)
        case array
        case object
    }

    /// A value that encodes nothing is an empty object.
    private var content = Content.object
    private var key = ""
    private(set) var children: [Node] = []

    var codingPath: [any CodingKey] { [] }
    var userInfo: [CodingUserInfoKey: Any] { [:] }

    func container<Key: CodingKey>(keyedBy type: Key.Type) -> KeyedEncodingContainer<Key> {
        KeyedEncodingContainer(Members(object: self))
    }

    func unkeyedContainer() -> any UnkeyedEncodingContainer {
        content = .array
        return Elements(array: self)
    }

    func singleValueContainer() -> any SingleValueEncodingContainer { self }

    /// Adds an element to an array, or a member to an object.
    func addChild(named key: String = "") -> Node {
        let child = Node()
        child.key = key
        children.append(child)
        return child
    }

    func write(to json: inout JSONBuilder) {
        switch content {
        case .token(let token): json.raw(token)
        case .string(let text): json.string(text)
        case .array: json.array { json in for child in children { child.write(to: &json) } }
        case .object: json.object(writeMembers)
        }
    }

    /// Of several members with one key, only the last is written.
    private func writeMembers(to json: inout JSONBuilder) {
        children.sort { $0.key < $1.key }
        for (index, member) in children.enumerated() {
            if index + 1 < children.count, children[index + 1].key == member.key { continue }
            json.key(member.key)
            member.write(to: &json)
        }
    }
}

extension Node: SingleValueEncodingContainer {
    func encodeNil() { content = .token("null") }
    func encode(_ value: Bool) { content = .token(value ? "true" : "false") }
    func encode(_ value: String) { content = .string(value) }
    func encode(_ value: some FixedWidthInteger & Encodable) { content = .token(String(value)) }

    func encode(_ value: some BinaryFloatingPoint & LosslessStringConvertible & Encodable) throws {
        guard value.isFinite else {
            throw EncodingError.invalidValue(value, .init(codingPath: [], debugDescription: "JSON has no \(value)."))
        }
        let text = value.description
        content = .token(text.hasSuffix(".0") ? String(text.dropLast(2)) : text)
    }

    func encode<Value: Encodable>(_ value: Value) throws {
        guard Value.self is any StringKeyed.Type, let dictionary = value as? any StringKeyed else {
            return try value.encode(to: self)
        }
        try dictionary.encodeMembers(in: self)
    }
}

/// A dictionary whose keys are data, such as labels, and therefore keep their spelling.
private protocol StringKeyed {
    func encodeMembers(in object: Node) throws
}

extension Dictionary: StringKeyed where Key == String, Value: Encodable {
    fileprivate func encodeMembers(in object: Node) throws {
        for (key, value) in self { try object.addChild(named: key).encode(value) }
    }
}

private struct Members<Key: CodingKey>: KeyedEncodingContainerProtocol {
    let object: Node

    var codingPath: [any CodingKey] { [] }

    func encodeNil(forKey key: Key) { member(key).encodeNil() }
    func encode(_ value: some Encodable, forKey key: Key) throws { try member(key).encode(value) }

    func nestedContainer<Nested: CodingKey>(keyedBy type: Nested.Type, forKey key: Key) -> KeyedEncodingContainer<
        Nested
    > {
        member(key).container(keyedBy: type)
    }

    func nestedUnkeyedContainer(forKey key: Key) -> any UnkeyedEncodingContainer { member(key).unkeyedContainer() }
    func superEncoder() -> any Encoder { object.addChild(named: "super") }
    func superEncoder(forKey key: Key) -> any Encoder { member(key) }

    private func member(_ key: Key) -> Node { object.addChild(named: key.snakeCaseName) }
}

private struct Elements: UnkeyedEncodingContainer {
    let array: Node

    var codingPath: [any CodingKey] { [] }
    var count: Int { array.children.count }

    func encodeNil() { array.addChild().encodeNil() }
    func encode(_ value: some Encodable) throws { try array.addChild().encode(value) }

    func nestedContainer<Nested: CodingKey>(keyedBy type: Nested.Type) -> KeyedEncodingContainer<Nested> {
        array.addChild().container(keyedBy: type)
    }

    func nestedUnkeyedContainer() -> any UnkeyedEncodingContainer { array.addChild().unkeyedContainer() }
    func superEncoder() -> any Encoder { array.addChild() }
}
