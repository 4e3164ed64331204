/// A pull parser for JSON (RFC 8259) that reads UTF-8 in place.
///
/// The table readers use it directly, to stream values into columns. `JSONTree` uses it to build a tree. Beyond the
/// RFC, it accepts Python's `NaN` and `Infinity` and, by default, a trailing comma in arrays and objects.
///
/// The methods that run once per token are inlinable, because the hot loops are in other modules.
@usableFromInline
package struct JSONCursor {
    private static let maxDepth = 256

    @usableFromInline let bytes: UnsafeBufferPointer<UInt8>
    @usableFromInline let allowsTrailingCommas: Bool
    /// The offset of the buffer in the whole text.
    package let offset: Int
    @usableFromInline package var position = 0

    package init(_ bytes: UnsafeBufferPointer<UInt8>, offset: Int = 0, allowsTrailingCommas: Bool = true) {
        self.bytes = bytes
        self.offset = offset
        self.allowsTrailingCommas = allowsTrailingCommas
    }

    @inlinable package var isAtEnd: Bool { position >= bytes.count }

    /// The current byte, or 0 at the end.
    @inlinable package var peek: UInt8 { position < bytes.count ? bytes[position] : 0 }

    /// The bytes from `start` up to the current position.
    @inlinable
    package func slice(from start: Int) -> UnsafeBufferPointer<UInt8> {
        UnsafeBufferPointer(rebasing: bytes[start..<position])
    }

    @inlinable
    package mutating func skipWhitespace() {
        while position < bytes.count {
            switch bytes[position] {
            case UInt8(ascii: " "), UInt8(ascii: "\t"), UInt8(ascii: "\n"), UInt8(ascii: "\r"): position += 1
            default: return
            }
        }
    }

    @usableFromInline
    package enum Expected {
        case commaOrEnd, colon, value, valueAfterComma
    }

    /// Consumes `character`, or throws an error that calls it `name`.
    @inlinable
    package mutating func expect(_ character: Unicode.Scalar, _ name: Expected) throws(JSONError) {
        guard peek == character.value else { throw missing(name) }
        position += 1
    }

    @usableFromInline
    func missing(_ expected: Expected) -> JSONError {
        let name: Message =
            switch expected {
            case .commaOrEnd: "a comma or the closing bracket"
            case .colon: "a colon"
            case .value: "a value"
            case .valueAfterComma: "a value after the comma"
            }
        return JSONError(isAtEnd ? "expected \(name) before the end of the line" : "expected \(name)")
    }

    // MARK: - Objects and arrays

    /// Calls `body` with each key of the current object and the cursor on its value, which `body` must consume.
    @inlinable
    package mutating func forEachMember(
        _ body: (inout JSONCursor, [UInt8]) throws(JSONError) -> Void
    ) throws(JSONError) {
        var key: [UInt8] = []
        try forEachMember(keyBuffer: &key, body)
    }

    /// Like `forEachMember(_:)`, but reads the keys into `key`, so that a reader of many objects allocates only once.
    @inlinable
    package mutating func forEachMember(
        keyBuffer key: inout [UInt8], _ body: (inout JSONCursor, [UInt8]) throws(JSONError) -> Void
    ) throws(JSONError) {
        try forEachElement(until: UInt8(ascii: "}")) { (cursor) throws(JSONError) in
            key.removeAll(keepingCapacity: true)
            try cursor.readString(into: &key)
            try cursor.skipColon()
            try body(&cursor, key)
        }
    }

    /// Calls `body` with the cursor on each element of the current array, which `body` must consume.
    @inlinable
    package mutating func forEachElement(
        until close: UInt8 = UInt8(ascii: "]"), _ body: (inout JSONCursor) throws(JSONError) -> Void
    ) throws(JSONError) {
        position += 1
        skipWhitespace()
        while peek != close {
            try body(&self)
            skipWhitespace()
            if peek == close { break }
            try expect(",", .commaOrEnd)
            skipWhitespace()
            if !allowsTrailingCommas, peek == close { throw missing(.valueAfterComma) }
        }
        position += 1
    }

    /// Moves from the end of a key to the start of its value.
    @inlinable
    package mutating func skipColon() throws(JSONError) {
        skipWhitespace()
        try expect(":", .colon)
        skipWhitespace()
    }

    package mutating func skipValue(depth: Int = 0) throws(JSONError) {
        try Self.checkDepth(depth)
        switch peek {
        case UInt8(ascii: "{"):
            try forEachElement(until: UInt8(ascii: "}")) { (cursor) throws(JSONError) in
                try cursor.skipString()
                try cursor.skipColon()
                try cursor.skipValue(depth: depth + 1)
            }
        case UInt8(ascii: "["):
            try forEachElement { (cursor) throws(JSONError) in try cursor.skipValue(depth: depth + 1) }
        case UInt8(ascii: "\""): try skipString()
        case UInt8(ascii: "t"), UInt8(ascii: "f"), UInt8(ascii: "n"): _ = try readLiteral()
        default: _ = try skipNumber()
        }
    }

    /// Limits recursion, so that deeply nested input cannot overflow the stack.
    package static func checkDepth(_ depth: Int) throws(JSONError) {
        guard depth < maxDepth else { throw JSONError("values are nested more than \(maxDepth) deep") }
    }

    // MARK: - Literals and numbers

    /// Reads `true`, `false` or `null`, for which it returns nil.
    package mutating func readLiteral() throws(JSONError) -> Bool? {
        if skip("true") { return true }
        if skip("false") { return false }
        if skip("null") { return nil }
        throw JSONError("this is not a JSON value; quote it if it is text")
    }

    private mutating func skip(_ literal: StaticString) -> Bool {
        let length = literal.utf8CodeUnitCount
        guard bytes.count - position >= length else { return false }
        for index in 0..<length where bytes[position + index] != literal.utf8Start[index] { return false }
        position += length
        return true
    }

    package enum NumberKind {
        case integer
        /// Has a fraction or an exponent, or is `Infinity`.
        case real
        case notANumber
    }

    /// Validates and consumes a number without converting it.
    package mutating func skipNumber() throws(JSONError) -> NumberKind {
        if peek == UInt8(ascii: "-") { position += 1 }
        let digits = skipDigits()
        guard digits > 0 else {
            if skip("NaN") { return .notANumber }
            if skip("Infinity") { return .real }
            throw JSONError("this is not a JSON value; quote it if it is text")
        }
        guard digits == 1 || bytes[position - digits] != UInt8(ascii: "0") else {
            throw JSONError("a number starts with 0; quote it if it is text")
        }
        var kind = NumberKind.integer
        if peek == UInt8(ascii: ".") {
            kind = .real
            position += 1
            guard skipDigits() > 0 else { throw JSONError("expected digits after the decimal point") }
        }
        // Setting bit 0x20 turns `E` into `e`.
        if peek | 0x20 == UInt8(ascii: "e") {
            kind = .real
            position += 1
            if peek == UInt8(ascii: "+") || peek == UInt8(ascii: "-") { position += 1 }
            guard skipDigits() > 0 else { throw JSONError("expected digits in the exponent") }
        }
        return kind
    }

    private mutating func skipDigits() -> Int {
        let start = position
        while position < bytes.count, bytes[position] &- UInt8(ascii: "0") < 10 { position += 1 }
        return position - start
    }
}
