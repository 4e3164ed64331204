internal import QuorumCore

/// A resumable iterator over the elements of an array, the members of an object, or top-level values.
struct JSONValueIterator {
    enum Container {
        /// Top-level values, optionally separated by commas.
        case text
        case array
        case object
    }

    let container: Container
    /// The key of the current member.
    private(set) var key: [UInt8] = []
    private(set) var position: Int
    /// The offset of the container.
    let start: Int
    private var isFirst = true
    private var isAtEnd = false

    /// - Parameter position: the offset of the opening bracket, or of the first top-level value.
    init(_ container: Container, at position: Int) {
        self.container = container
        self.position = position
        start = position
    }

    private var close: UInt8 { container == .array ? UInt8(ascii: "]") : UInt8(ascii: "}") }

    /// Moves the cursor to the next value. The caller consumes it and then calls `end`.
    ///
    /// - Returns: false at the end, with the cursor after the closing bracket.
    mutating func next(_ cursor: inout JSONCursor) throws(JSONError) -> Bool {
        guard !isAtEnd else { return false }
        cursor.position = position
        if container == .text {
            cursor.skipWhitespace()
            if cursor.peek == .comma, !isFirst { cursor.position += 1 }
            cursor.skipWhitespace()
            isFirst = false
            isAtEnd = cursor.isAtEnd
            return !isAtEnd
        }
        if isFirst { cursor.position += 1 }
        cursor.skipWhitespace()
        if !isFirst, cursor.peek != close {
            try cursor.expect(",", .commaOrEnd)
            cursor.skipWhitespace()
        }
        isFirst = false
        if cursor.peek == close {
            cursor.position += 1
            (position, isAtEnd) = (cursor.position, true)
            return false
        }
        if container == .object {
            key.removeAll(keepingCapacity: true)
            try cursor.readString(into: &key)
            try cursor.skipColon()
        }
        return true
    }

    /// Records that the current value has been consumed.
    mutating func end(_ cursor: JSONCursor) { position = cursor.position }
}
