/// Finds the marks that cling to the text before them: `[16]`, `[^note]`, `[[16]](#link)`, `<sup>16</sup>` and `¹⁶`.
enum CitationMarks {
    private static let maxBytes = 200
    private static let pairs = [("[", "]"), ("\\[", "\\]"), ("［", "］"), ("<sup>", "</sup>"), ("^(", ")")].map {
        (open: Array($0.utf8), close: Array($1.utf8))
    }
    private static let link = (open: Array("(".utf8), close: Array(")".utf8))
    private static let raised = "⁰¹²³⁴⁵⁶⁷⁸⁹⁻†‡".map { Array($0.utf8) }
    private static let firstBytes = (0...UInt8.max).map((pairs.map(\.open) + raised).map { $0[0] }.contains)

    /// Overwrites each mark with closing brackets, which the sentence rules keep with the sentence before them.
    static func masked(_ utf8: UnsafeBufferPointer<UInt8>) -> [UInt8] {
        var text = Array(utf8)
        var index = 1
        while index < text.count {
            guard firstBytes[Int(text[index])], !text[index - 1].isBlank,
                let end = endOfMark(text[index...].prefix(maxBytes))
            else {
                index += 1
                continue
            }
            for position in index..<end { text[position] = UInt8(ascii: ")") }
            index = end
        }
        return text
    }

    private static func endOfMark(_ text: ArraySlice<UInt8>) -> Int? {
        if let sign = raised.first(where: { text.starts(with: $0) }) { return text.startIndex + sign.count }
        guard let pair = pairs.first(where: { text.starts(with: $0.open) }), let close = end(of: pair, in: text) else {
            return nil
        }
        return end(of: link, in: text[close...]) ?? close
    }

    /// The end of the pair that the text starts with, if it closes on the same line.
    private static func end(of pair: (open: [UInt8], close: [UInt8]), in text: ArraySlice<UInt8>) -> Int? {
        guard text.starts(with: pair.open) else { return nil }
        var depth = 0
        for index in text.indices {
            if text[index] == 0x0A || text[index] == 0x0D { break }
            if text[index...].starts(with: pair.open) { depth += 1 }
            if text[index...].starts(with: pair.close) { depth -= 1 }
            if depth == 0 { return index + pair.close.count }
        }
        return nil
    }
}
