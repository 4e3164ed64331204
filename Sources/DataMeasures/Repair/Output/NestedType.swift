internal import QuorumCore
internal import TableIO

/// The Parquet type that holds some JSON values.
indirect enum NestedType {
    /// There have been only nulls.
    case unknown
    case bool, integer, real, string
    /// Integers of which some are too large for a `Double` to hold exactly.
    case wideInteger
    case list(NestedType)
    case structure([(key: [UInt8], type: NestedType)])
    /// The values have no common type, and are stored as JSON text.
    case mixed

    /// An object with more keys is a dictionary, whose keys are data.
    private static let maxKeys = 200

    /// Widens the type to hold the value at the cursor.
    mutating func include(_ cursor: inout JSONCursor) throws(JSONError) {
        switch (cursor.peek, self) {
        case (UInt8(ascii: "n"), _), (_, .mixed): try cursor.skipValue()
        case (UInt8(ascii: "["), .unknown), (UInt8(ascii: "{"), .unknown):
            self = cursor.peek == UInt8(ascii: "[") ? .list(.unknown) : .structure([])
            try include(&cursor)
        case (UInt8(ascii: "["), .list(var element)):
            try cursor.forEachElement { (cursor) throws(JSONError) in try element.include(&cursor) }
            self = .list(element)
        case (UInt8(ascii: "{"), .structure(var members)):
            try cursor.forEachMember { (cursor, key) throws(JSONError) in
                guard members.count <= Self.maxKeys else { return try cursor.skipValue() }
                if !members.contains(where: { $0.key == key }) { members.append((key, .unknown)) }
                try members[members.firstIndex { $0.key == key }!].type.include(&cursor)
            }
            self = members.count > Self.maxKeys ? .mixed : .structure(members)
        default:
            switch (self, try Self.scalar(&cursor)) {
            case (.unknown, let scalar): self = scalar
            case (.integer, .real): self = .real
            case (.integer, .wideInteger): self = .wideInteger
            case (.wideInteger, .integer), (.wideInteger, .wideInteger): break
            case (.real, .integer), (.real, .real), (.integer, .integer), (.bool, .bool), (.string, .string): break
            default: self = .mixed
            }
        }
    }

    private static func scalar(_ cursor: inout JSONCursor) throws(JSONError) -> NestedType {
        let (start, first) = (cursor.position, Unicode.Scalar(cursor.peek))
        try cursor.skipValue()
        switch first {
        case "\"": return .string
        case "t", "f": return .bool
        case "[", "{": return .mixed
        default:
            let text = String(decoding: cursor.slice(from: start), as: UTF8.self)
            // An integer beyond 64 bits would lose digits.
            guard let integer = Int64(text) else { return text.contains { ".eE".contains($0) } ? .real : .mixed }
            return Double(exactly: integer) == nil ? .wideInteger : .integer
        }
    }

    /// Whether the type is stored as JSON text. Parquet has no struct without fields.
    private var isText: Bool {
        switch self {
        case .mixed: true
        case .structure(let members): members.isEmpty
        default: false
        }
    }

    var hasText: Bool {
        switch self {
        case .list(let element): element.hasText
        case .structure(let members): isText || members.contains(where: \.type.hasText)
        default: isText
        }
    }

    /// The members of objects, one on each line, whose values have no common type.
    static func mixedMembers(of lines: [UInt8]) -> [String] {
        var type = NestedType.unknown
        for line in lines.split(separator: UInt8(ascii: "\n")) {
            line.withUnsafeBufferPointer { bytes in
                var cursor = JSONCursor(bytes)
                // The reader of datasets accepts NaN, which is not JSON. Such a line is read up to there.
                try? type.include(&cursor)
            }
        }
        guard case .structure(let members) = type else { return [] }
        return members.compactMap { if case .mixed = $0.type { String(decoding: $0.key, as: UTF8.self) } else { nil } }
    }

    func field(_ name: String) -> RowField {
        RowField(name, fieldType, extensionType: isText ? ("arrow.json", "") : nil)
    }

    private var fieldType: RowField.FieldType {
        switch self {
        case .bool: .bool
        case .integer, .wideInteger: .int64
        case .real: .float64
        case .list(let element): .list(element.fieldType)
        case .structure(let members) where !isText:
            .structure(members.map { $0.type.field(String(decoding: $0.key, as: UTF8.self)) })
        default: .string
        }
    }

    /// Appends the value at the cursor, which the type must include.
    func append(_ cursor: inout JSONCursor, to node: RowWriter.Node, of writer: RowWriter) throws(JSONError) {
        let start = cursor.position
        switch self {
        case _ where cursor.peek == UInt8(ascii: "n"):
            try cursor.skipValue()
            writer.appendNull(to: node)
        case .string:
            var text: [UInt8] = []
            try cursor.readString(into: &text)
            writer.append(String(decoding: text, as: UTF8.self), to: node)
        case .list(let element):
            var count = 0
            try cursor.forEachElement { (cursor) throws(JSONError) in
                try element.append(&cursor, to: node.children[0], of: writer)
                count += 1
            }
            writer.appendList(count: count, to: node)
        case .structure(let members) where !isText:
            var missing = Set(members.indices)
            try cursor.forEachMember { (cursor, key) throws(JSONError) in
                guard let index = missing.remove(members.firstIndex { $0.key == key }!) else {
                    return try cursor.skipValue()
                }
                try members[index].type.append(&cursor, to: node.children[index], of: writer)
            }
            for index in missing { writer.appendNull(to: node.children[index]) }
            writer.appendStruct(to: node)
        default:
            try cursor.skipValue()
            let text = String(decoding: cursor.slice(from: start), as: UTF8.self)
            switch self {
            case .bool: writer.append(text == "true", to: node)
            case .integer, .wideInteger: writer.append(Int64(text)!, to: node)
            case .real: writer.append(Double(text)!, to: node)
            default: writer.append(text, to: node)
            }
        }
    }
}
