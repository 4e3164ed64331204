internal import QuorumCore

/// A summary of a JSON object's members, used to distinguish a table from a single record.
struct JSONOutline {
    enum Content: Equatable {
        /// A string, number, boolean or null, with its type tag from `kind(_:)`.
        case scalar(UInt8)
        case array(Elements)
        case object(Fields)
    }

    struct Elements: Equatable {
        var count = 0
        /// The elements' type tag, or nil if they are mixed or the array is empty.
        var kind: UInt8?
        /// The keys of the first few objects.
        var keys: Set<[UInt8]> = []
    }

    struct Fields: Equatable {
        /// The type tag of each value.
        var kinds: [UInt8] = []
        /// Whether all keys are integers, like a pandas index.
        var areNumbered = true
        /// A hash of the keys in order.
        var keyHash = 0

        var count: Int { kinds.count }
        /// Whether all non-null values have the same type, as in a column.
        var isHomogeneous: Bool { Set(kinds).subtracting([JSONOutline.null]).count < 2 }
    }

    struct Member {
        let name: String
        /// The byte offset of the value.
        let position: Int
        let content: Content

        var elements: Elements? { if case .array(let elements) = content { elements } else { nil } }
        var fields: Fields? { if case .object(let fields) = content { fields } else { nil } }
    }

    let members: [Member]

    /// Reads the object at the cursor.
    init(_ cursor: inout JSONCursor) throws(JSONError) {
        var members: [Member] = []
        try cursor.forEachMember { (cursor, key) throws(JSONError) in
            let position = cursor.position
            let content = try Self.content(&cursor)
            members.append(Member(name: String(decoding: key, as: UTF8.self), position: position, content: content))
        }
        self.members = members
    }

    subscript(name: String) -> Member? { members.first { $0.name == name } }

    private static func content(_ cursor: inout JSONCursor) throws(JSONError) -> Content {
        let kind = Self.kind(cursor.peek)
        switch kind {
        case list: return .array(try elements(&cursor))
        case object: return .object(try fields(&cursor))
        default:
            try cursor.skipValue()
            return .scalar(kind)
        }
    }

    private static func elements(_ cursor: inout JSONCursor) throws(JSONError) -> Elements {
        var elements = Elements()
        var areAlike = true
        try cursor.forEachElement { (cursor) throws(JSONError) in
            let elementKind = Self.kind(cursor.peek)
            if elementKind != null {
                areAlike = areAlike && (elements.kind == nil || elements.kind == elementKind)
                elements.kind = elementKind
            }
            if elementKind == object, elements.count < 10 {
                try cursor.forEachMember { (cursor, key) throws(JSONError) in
                    elements.keys.insert(key)
                    try cursor.skipValue(depth: 3)
                }
            } else {
                try cursor.skipValue(depth: 2)
            }
            elements.count += 1
        }
        if !areAlike { elements.kind = nil }
        return elements
    }

    private static func fields(_ cursor: inout JSONCursor) throws(JSONError) -> Fields {
        var fields = Fields()
        var keys = Hasher()
        try cursor.forEachMember { (cursor, key) throws(JSONError) in
            fields.kinds.append(Self.kind(cursor.peek))
            fields.areNumbered = fields.areNumbered && !key.isEmpty && key.allSatisfy { $0.isASCIIDigit }
            keys.combine(key)
            try cursor.skipValue(depth: 2)
        }
        fields.keyHash = keys.finalize()
        return fields
    }

    static let null = UInt8(ascii: "n")
    static let number = UInt8(ascii: "0")
    static let list = UInt8(ascii: "[")
    static let object = UInt8(ascii: "{")

    /// A value's type tag: its first byte, with one tag for all numbers and one for both booleans.
    private static func kind(_ byte: UInt8) -> UInt8 {
        switch byte {
        case UInt8(ascii: "-"), UInt8(ascii: "0")...UInt8(ascii: "9"): number
        case UInt8(ascii: "f"): UInt8(ascii: "t")
        // NaN counts as null.
        case UInt8(ascii: "N"): null
        default: byte
        }
    }
}
