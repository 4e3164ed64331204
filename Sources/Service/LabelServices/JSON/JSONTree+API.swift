package import Foundation
package import QuorumCore

extension JSONTree {
    /// Parses a body of the API. Numbers get their shortest form, so that `1.0` equals `1`.
    ///
    /// - Throws: `DomainError` unless the data is JSON within `JSONNesting.maxDepth`.
    package init(parsing data: Data) throws {
        try APIDecoder.checkDepth(of: data)
        let byteOrderMark: [UInt8] = [0xEF, 0xBB, 0xBF]
        let bytes = [UInt8](data.dropFirst(data.starts(with: byteOrderMark) ? 3 : 0))
        guard let tree = bytes.withUnsafeBufferPointer({ JSONTree($0, as: .requestBody) }) else {
            throw DomainError.bodyIsNotJSON
        }
        self = tree.withShortestNumbers
    }

    /// The value with each number in its shortest form. A number beyond the range of `Double` becomes a string.
    package var withShortestNumbers: JSONTree {
        switch self {
        case .null, .bool, .string: return self
        case .array(let elements): return .array(elements.map(\.withShortestNumbers))
        case .object(let members): return .object(members.mapValues(\.withShortestNumbers))
        case .number(let text):
            if let integer = Self.wholeNumber(text) { return .number(String(integer)) }
            guard let number = Double(text), number.isFinite else { return .string(text) }
            return .number(String(number))
        }
    }

    private static func wholeNumber(_ numeral: String) -> Int64? {
        Int64(numeral) ?? Double(numeral).flatMap(Int64.init(exactly:))
    }

    /// Applies a JSON Merge Patch (RFC 7396): objects are merged, `null` removes a member, and any other value replaces
    /// the old one.
    package func merged(with patch: JSONTree) -> JSONTree {
        guard let changes = patch.members else { return patch }
        var members = members ?? [:]
        for (name, change) in changes {
            members[name] = change == .null ? nil : (members[name] ?? .null).merged(with: change)
        }
        return .object(members)
    }

    /// The dotted path of the first member of `patch` that this object lacks. Nested objects are searched too.
    package func unknownMember(of patch: JSONTree, under path: String = "") -> String? {
        guard let known = members, let changes = patch.members else { return nil }
        for (name, change) in changes.sorted(by: { $0.key < $1.key }) {
            guard let current = known[name] else { return path + name }
            if let unknown = current.unknownMember(of: change, under: "\(path)\(name).") { return unknown }
        }
        return nil
    }
}

/// Lets a response pass on any JSON, such as metadata.
extension JSONTree: Codable {
    /// Always throws. A `Decoder` reveals a value's type only through failed attempts, which are too slow for input
    /// from outside.
    package init(from decoder: any Decoder) throws {
        throw DecodingError.dataCorrupted(.init(codingPath: [], debugDescription: "Use JSONTree(parsing:)."))
    }

    package func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        switch self {
        case .null: try container.encodeNil()
        case .bool(let flag): try container.encode(flag)
        case .string(let text): try container.encode(text)
        case .array(let elements): try container.encode(elements)
        case .object(let members): try container.encode(members)
        case .number(let text):
            if let integer = Self.wholeNumber(text) {
                try container.encode(integer)
            } else if let number = Double(text), number.isFinite {
                try container.encode(number)
            } else {
                try container.encode(text)
            }
        }
    }
}
