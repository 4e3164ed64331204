/// A token's tag in a scheme that marks spans, such as BIO, BIOES or BILOU: `B-PER`, `b_per`, or a bare `B`.
package struct SpanTag {
    package enum Place {
        case begin, inside, end, single, outside
    }

    package let place: Place
    /// The type of the span, such as `PER`. It is empty for a bare tag.
    let type: ArraySlice<UInt8>

    /// Returns nil if the tag does not have the form of a span's tag.
    init?(_ tag: [UInt8]) {
        guard let letter = tag.first, letter.isASCIILetter, tag.count == 1 || "-_".utf8.contains(tag[1]) else {
            return nil
        }
        switch Unicode.Scalar(letter & ~0x20) {
        case "B": place = .begin
        case "I", "M": place = .inside
        case "E", "L": place = .end
        case "S", "U": place = .single
        case "O": place = .outside
        default: return nil
        }
        type = tag.dropFirst(2)
    }

    package var opensSpan: Bool { place == .begin || place == .single }

    /// Returns whether the tag needs an open span of its type, which the previous tag does not leave.
    package func continuesNothing(after previous: SpanTag?) -> Bool {
        guard place == .inside || place == .end else { return false }
        guard let previous, previous.place == .begin || previous.place == .inside else { return true }
        return previous.type != type
    }
}
