internal import QuorumCore

/// A stretch of a text that no passage crosses, with the blank lines after it.
package struct TextBlock: Sendable, Equatable {
    package enum Kind: Sendable { case paragraph, heading, code, list, table }

    package let kind: Kind
    package private(set) var range: Range<Int>
    /// The byte offsets of a list's items or a table's rows.
    package private(set) var parts: [Int] = []
    /// The line endings that only wrap a line, and so end no sentence.
    package var wraps: [Range<Int>] = []

    package init(kind: Kind, range: Range<Int>) {
        self.kind = kind
        self.range = range
    }

    /// - Parameter part: The offset of an item or row that begins in the added bytes.
    mutating func extend(to end: Int, part: Int? = nil) {
        range = range.lowerBound..<end
        if let part { parts.append(part) }
    }
}

extension ArraySlice<UInt8> {
    /// The range of the line ending that this line ends with. It may be empty.
    var lineEnding: Range<Int> { (endIndex - reversed().prefix { $0 == 0x0A || $0 == 0x0D }.count)..<endIndex }

    /// Whether the line begins with `#` to `######` and a space.
    var isHeading: Bool {
        let marks = prefix { $0 == UInt8(ascii: "#") }.count
        return (1...6).contains(marks) && dropFirst(marks).first == UInt8(ascii: " ")
    }

    /// Whether the line begins with `-`, `*`, `+`, `1.` or `1)` and a space.
    var isListItem: Bool {
        let body = drop(while: \.isBlank)
        let digits = body.prefix(while: \.isASCIIDigit).count
        guard digits <= 9, let mark = body.dropFirst(digits).first, (digits == 0 ? "-*+" : ".)").utf8.contains(mark)
        else {
            return false
        }
        return body.dropFirst(digits + 1).first?.isBlank ?? false
    }
}
