internal import QuorumCore

/// Tokenises and normalises text as described in `AnswerKey`. `WordBreaks.joined` turns the words into
/// the answer's key.
///
/// ASCII tokens without `NumberMarks` take an allocation-free fast path. Other tokens go through `WordScalars`.
struct WordNormaliser {
    let normalisation: TextNormalisation
    private var token: [UInt8] = []

    init(_ normalisation: TextNormalisation) {
        self.normalisation = normalisation
    }

    /// - Complexity: O(*n*) for *n* bytes.
    mutating func words(of text: UnsafeBufferPointer<UInt8>, into words: inout WordList) {
        words.removeAll()
        read(text, stripsPunctuation: normalisation.contains(.ignoresPunctuation), into: &words)
        // An answer that consists only of punctuation keeps it.
        if words.count == 0 { read(text, stripsPunctuation: false, into: &words) }
        if normalisation.contains(.ignoresFillers) { dropFillers(&words) }
        words.closeGaps(in: text)
    }

    /// Splits the text at `WordBreaks`, and at dashes if punctuation is stripped, and appends each token's words.
    private mutating func read(_ text: UnsafeBufferPointer<UInt8>, stripsPunctuation: Bool, into words: inout WordList)
    {
        var start = 0
        var position = 0
        var isASCII = true
        while position <= text.count {
            // The end of the text counts as a separator, which ends the last token.
            var separatorLength = position == text.count ? 1 : 0
            if separatorLength == 0 {
                let byte = text[position]
                if byte < 0x80 {
                    let isDash = stripsPunctuation && byte == UInt8(ascii: "-") && !isSign(text, at: position)
                    separatorLength = isASCIIWhiteSpace(byte) || isDash ? 1 : 0
                } else {
                    isASCII = false
                    let (scalar, length) = UTF8Scalars.scalar(of: text, at: position)
                    let isDash = stripsPunctuation && scalar.properties.generalCategory == .dashPunctuation
                    if scalar.properties.isWhitespace || isDash && !isSign(text, at: position) {
                        separatorLength = length
                    } else {
                        position += length
                        continue
                    }
                }
            }
            guard separatorLength > 0 else {
                position += 1
                continue
            }
            if position > start, isASCII {
                readToken(text, start..<position, isASCII: true, stripsPunctuation: stripsPunctuation, into: &words)
            } else if position > start {
                for word in WordBreaks.split(start..<position, of: text) {
                    readToken(text, word, isASCII: false, stripsPunctuation: stripsPunctuation, into: &words)
                }
            }
            position += separatorLength
            start = position
            isASCII = true
        }
    }

    /// Whether the dash at a byte offset is a minus sign.
    private func isSign(_ text: UnsafeBufferPointer<UInt8>, at position: Int) -> Bool {
        if position > 0, isLetter(text[position - 1]) { return false }
        func visible(_ bytes: some Collection<UInt8>) -> [Unicode.Scalar] {
            String(decoding: bytes, as: UTF8.self).unicodeScalars.filter { !WordScalars.invisible.contains($0) }
        }
        // Only the nearest few scalars decide.
        let (before, rest) = (visible(text[..<position].suffix(40)), visible(text[position...].prefix(40)))
        return NumberMarks.isSign(rest[0], before: before.reversed(), after: rest.dropFirst())
    }

    private mutating func readToken(
        _ text: UnsafeBufferPointer<UInt8>, _ range: Range<Int>, isASCII: Bool, stripsPunctuation: Bool,
        into words: inout WordList
    ) {
        token.removeAll(keepingCapacity: true)
        if isASCII, !stripsPunctuation || !mayHaveNumberMark(text, range) {
            for index in range where !stripsPunctuation || keeps(text, index, in: range) {
                let byte = text[index]
                let needsLowercasing = byte &- 0x41 < 26 && normalisation.contains(.ignoresCase)
                token.append(needsLowercasing ? byte | 0x20 : byte)
            }
        } else {
            let written = String(decoding: text[range], as: UTF8.self)
            token.append(
                contentsOf: WordScalars.normalised(written, normalisation, stripsPunctuation: stripsPunctuation).utf8)
        }
        guard !token.isEmpty else { return }
        if normalisation.contains(.spellsNumerals), NumberWords.read(token, into: &words, at: range) { return }
        for byte in token { words.append(byte) }
        words.endWord(at: range)
    }

    /// Whether an ASCII token has a digit after a mark or a symbol.
    private func mayHaveNumberMark(_ text: UnsafeBufferPointer<UInt8>, _ range: Range<Int>) -> Bool {
        range.dropFirst().contains { text[$0].isASCIIDigit && !text[$0 - 1].isASCIIDigit && !isLetter(text[$0 - 1]) }
    }

    /// The ASCII equivalent of `WordScalars.withoutPunctuation`: returns whether to keep the byte at `index`.
    private func keeps(_ text: UnsafeBufferPointer<UInt8>, _ index: Int, in range: Range<Int>) -> Bool {
        switch text[index] {
        case UInt8(ascii: "'"):
            return index > range.lowerBound && index + 1 < range.upperBound && isLetter(text[index - 1])
                && isLetter(text[index + 1])
        case UInt8(ascii: "!"), UInt8(ascii: "\""), UInt8(ascii: "("), UInt8(ascii: ")"), UInt8(ascii: "*"),
            UInt8(ascii: "/"), UInt8(ascii: ":"), UInt8(ascii: ";"), UInt8(ascii: "?"), UInt8(ascii: "\\"),
            UInt8(ascii: "^"), UInt8(ascii: "_"), UInt8(ascii: "`"), UInt8(ascii: "{"), UInt8(ascii: "}"),
            UInt8(ascii: "-"), UInt8(ascii: "."), UInt8(ascii: ","):
            return false
        default: return true
        }
    }

    private func isLetter(_ byte: UInt8) -> Bool { (byte | 0x20) &- 0x61 < 26 }

    /// Removes filler words, unless the answer contains nothing else.
    private func dropFillers(_ words: inout WordList) {
        var kept = WordList()
        for word in 0..<words.count where !FillerWords.contains(words.keys[words.key(word)]) {
            for byte in words.keys[words.key(word)] { kept.append(byte) }
            kept.endWord(at: words.written[word])
        }
        if kept.count > 0 { words = kept }
    }
}
