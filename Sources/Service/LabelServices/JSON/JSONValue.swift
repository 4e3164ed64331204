package import Foundation
package import QuorumCore

/// A `JSONTree` that can be encoded, for merge patches and for metadata that is passed through.
package enum JSONValue: Codable, Equatable, Sendable {
    case null
    case bool(Bool)
    case integer(Int64)
    case number(Double)
    case string(String)
    case array([JSONValue])
    case object([String: JSONValue])

    /// - Throws: `DomainError` unless the data is JSON within `JSONNesting.maxDepth`.
    package init(parsing data: Data) throws {
        try APIDecoder.checkDepth(of: data)
        let byteOrderMark: [UInt8] = [0xEF, 0xBB, 0xBF]
        let bytes = [UInt8](data.dropFirst(data.starts(with: byteOrderMark) ? 3 : 0))
        guard let tree = bytes.withUnsafeBufferPointer({ JSONTree($0, as: .requestBody) }) else {
            throw DomainError.bodyIsNotJSON
        }
        self.init(tree)
    }

    package init(_ tree: JSONTree) {
        self =
            switch tree {
            case .null: .null
            case .bool(let flag): .bool(flag)
            case .number(let text):
                (Int64(text) ?? Double(text).flatMap(Int64.init(exactly:))).map(Self.integer)
                    ?? Double(text).flatMap { $0.isFinite ? .number($0) : nil } ?? .string(text)
            case .string(let text): .string(text)
            case .array(let elements): .array(elements.map(Self.init))
            case .object(let members): .object(members.mapValues(Self.init))
            }
    }

    /// A `Decoder` reveals a value's type only through failed attempts, which are too slow for input from outside.
    package init(from decoder: any Decoder) throws {
        throw DecodingError.dataCorrupted(.init(codingPath: [], debugDescription: "Use JSONValue(parsing:)."))
    }

    package func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        switch self {
        case .null: try container.encodeNil()
        case .bool(let value): try container.encode(value)
        case .integer(let value): try container.encode(value)
        case .number(let value): try container.encode(value)
        case .string(let value): try container.encode(value)
        case .array(let value): try container.encode(value)
        case .object(let value): try container.encode(value)
        }
    }

    /// Compact JSON with sorted keys. `JSONEncoder` gives the same, but its time grows with the depth of each value.
    package var json: Data { Data(tree.json.utf8) }

    private var tree: JSONTree {
        switch self {
        case .null: .null
        case .bool(let flag): .bool(flag)
        case .integer(let number): .number(number.description)
        case .number(let number): .number(number.description)
        case .string(let text): .string(text)
        case .array(let elements): .array(elements.map(\.tree))
        case .object(let members): .object(members.mapValues(\.tree))
        }
    }

    /// The members of an object, or nil for any other value.
    package var members: [String: JSONValue]? {
        if case .object(let members) = self { members } else { nil }
    }

    /// Applies a JSON Merge Patch (RFC 7396): objects are merged, `null` removes a member, and any other value replaces
    /// the old one.
    package func merged(with patch: JSONValue) -> JSONValue {
        guard let changes = patch.members else { return patch }
        var members = members ?? [:]
        for (name, change) in changes {
            members[name] = change == .null ? nil : (members[name] ?? .null).merged(with: change)
        }
        return .object(members)
    }

    /// The dotted path of the first member of `patch` that this object lacks. Nested objects are searched too.
    package func unknownMember(of patch: JSONValue, under path: String = "") -> String? {
        guard let known = members, let changes = patch.members else { return nil }
        for (name, change) in changes.sorted(by: { $0.key < $1.key }) {
            guard let current = known[name] else { return path + name }
            if let unknown = current.unknownMember(of: change, under: "\(path)\(name).") { return unknown }
        }
        return nil
    }
}
