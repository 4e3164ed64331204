internal import MapReduce
internal import QuorumCore
package import TableIO

/// How a column writes the tags of tokens, judged by the tags of all splits.
package struct TagNotation: Mergeable, Sendable {
    package enum Form {
        /// `B-PER` or a bare `B`.
        case spans
        /// Classes of single tokens, such as parts of speech.
        case classes
        /// Class numbers, whose names the data does not give.
        case numbers
        /// Tags that seem to mark spans, because many are `O`, but in no scheme that `SpanTag` knows.
        case unknownSpans
    }

    /// A part of speech may be called `I` or `S` too, so bare letters mark spans only if nearly all tags do.
    private static let minShareOfSpanTags = 0.9

    private var total = 0
    private var typed = 0
    private var bare = 0
    private var outside = 0
    private var numbers = 0
    /// The first tag in sorted order that marks no span.
    private var firstOther: [UInt8]?

    package init() {}

    package init(_ column: Column) {
        column.forEachList(areWords: true) { _, tags in
            total += tags.count
            for tag in tags {
                switch SpanTag(tag) {
                case let span? where span.place == .outside: outside += 1
                case let span? where span.type.isEmpty: bare += 1
                case _?: typed += 1
                case nil:
                    note(other: tag)
                    if tag.last?.isASCIIDigit == true, Double(String(decoding: tag, as: UTF8.self)) != nil {
                        numbers += 1
                    }
                }
            }
        }
    }

    package var form: Form {
        // A few parts of speech have the form of typed tags, such as `s-conj`.
        if 10 * typed > others || hasBareSpans { return .spans }
        return 2 * numbers > total ? .numbers : 3 * outside > total ? .unknownSpans : .classes
    }

    /// The number of tags that mark no span, and one of them. Nil if there is none.
    package var otherTags: (count: Int, example: String)? {
        firstOther.map { (others, String(decoding: $0, as: UTF8.self)) }
    }

    private var others: Int { total - typed - bare - outside }

    private mutating func note(other tag: [UInt8]) {
        if firstOther.map(tag.lexicographicallyPrecedes) ?? true { firstOther = tag }
    }

    private var hasBareSpans: Bool {
        // Outside tags say nothing about the scheme of the others.
        return Double(typed + bare) >= Self.minShareOfSpanTags * Double(typed + bare + others)
    }

    /// Decodes a tag of the column. Returns nil if the tag marks no span.
    package func decode(_ tag: [UInt8]) -> SpanTag? {
        SpanTag(tag).flatMap { form == .spans && (!$0.type.isEmpty || hasBareSpans) ? $0 : nil }
    }

    package mutating func merge(_ other: TagNotation) {
        total += other.total
        typed += other.typed
        bare += other.bare
        outside += other.outside
        numbers += other.numbers
        if let tag = other.firstOther { note(other: tag) }
    }
}

extension Column {
    /// Calls `body` with each row and the elements of its list. A plain text is one element, or its words.
    package func forEachList(areWords: Bool = false, _ body: (_ row: Int, _ elements: [[UInt8]]) -> Void) {
        asText().withCells { cells in
            for row in 0..<count {
                let cell = cells[row]
                body(
                    row,
                    NestedCell(cell)?.elements
                        ?? (areWords ? cell.split(separator: 0x20).map { Array($0) } : [Array(cell)]))
            }
        }
    }
}
