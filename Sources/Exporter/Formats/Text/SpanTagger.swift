internal import QuorumCore
internal import ServiceRecords

/// A token with its IOB2 tag.
struct TaggedToken {
    var text = ""
    let tag: String
    /// The token is `start..<end` of the text, in Unicode scalars.
    let start: Int
    var end: Int
}

/// Splits texts at Unicode word boundaries and at the edges of spans, and tags the tokens.
final class SpanTagger {
    private let boundaries = WordBoundaries()

    /// Whether a character is left out of tokens. Readers split lines at control characters as well as white space.
    static func isSeparator(_ scalar: Unicode.Scalar) -> Bool {
        scalar.value <= 0x20 || (0x7F...0x9F).contains(scalar.value)
            || (!scalar.isASCII && scalar.properties.isWhitespace)
    }

    /// A label as it appears in a tag, with underscores for white space.
    static func entityType(of label: String) -> String {
        String(String.UnicodeScalarView(label.unicodeScalars.map { isSeparator($0) ? "_" : $0 }))
    }

    func tokens(of example: Example) -> [TaggedToken] {
        let text = example.passage?.text ?? ""
        let spans = CanonicalAnswer.spans(example.label.label) ?? []
        let owners = Self.owners(among: spans, length: text.unicodeScalars.count)
        let isBoundary = boundaries.marks(in: text)
        var tokens: [TaggedToken] = []
        var previousOwner: Int?
        var byteOffset = 0
        for (position, scalar) in text.unicodeScalars.enumerated() {
            defer { byteOffset += UTF8.width(scalar) }
            if Self.isSeparator(scalar) { continue }
            let owner = owners[position]
            if isBoundary[byteOffset] || owner != previousOwner || tokens.last?.end != position {
                let prefix = owner == previousOwner ? "I-" : "B-"
                let tag = owner.map { prefix + Self.entityType(of: spans[$0].label) } ?? "O"
                tokens.append(TaggedToken(tag: tag, start: position, end: position))
            }
            tokens[tokens.count - 1].text.unicodeScalars.append(scalar)
            tokens[tokens.count - 1].end += 1
            previousOwner = owner
        }
        return tokens
    }

    /// The index of the span that tags each character. Of overlapping spans, the longest wins, and then the first.
    private static func owners(among spans: [LabeledSpan], length: Int) -> [Int?] {
        let ranges = spans.map { ($0.start..<$0.end).clamped(to: 0..<length) }
        var owners = [Int?](repeating: nil, count: length)
        for index in ranges.indices.sorted(by: { (ranges[$1].count, $0) < (ranges[$0].count, $1) }) {
            // Earlier winners are at least as long, so any that overlaps this span covers one of its ends.
            guard let first = ranges[index].first, let last = ranges[index].last,
                owners[first] == nil, owners[last] == nil
            else { continue }
            for position in ranges[index] { owners[position] = index }
        }
        return owners
    }
}
