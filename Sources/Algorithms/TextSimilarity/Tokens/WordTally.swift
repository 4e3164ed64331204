internal import QuorumCore

/// Counts how much of some texts consists of words, as opposed to numbers, symbols and identifiers.
package struct WordTally: Codable, Sendable {
    /// Scripts without spaces have about two characters of three bytes in a word.
    private static let bytesPerUnspacedWord = 6.0

    package private(set) var texts = 0
    /// The bytes of everything but white space.
    package private(set) var tokenBytes = 0
    package private(set) var words = 0.0
    package private(set) var wordBytes = 0

    package init() {}

    package mutating func add(_ text: UnsafeRawBufferPointer) {
        texts += 1
        for token in text.split(whereSeparator: { $0 <= 0x20 }) {
            tokenBytes += token.count
            // These are the first bytes of Thai, Chinese, Japanese and Korean characters, among others.
            let unspacedBytes = 3 * token.count { $0 == 0xE0 || (0xE3...0xED).contains($0) }
            guard 2 * unspacedBytes > token.count || Self.isWord(token) else { continue }
            words += max(1, (Double(unspacedBytes) / Self.bytesPerUnspacedWord).rounded(.down))
            wordBytes += token.count
        }
    }

    package mutating func add(_ other: WordTally) {
        texts += other.texts
        tokenBytes += other.tokenBytes
        words += other.words
        wordBytes += other.wordBytes
    }

    /// Whether a token has only letters between its punctuation, and no capital after a small letter.
    private static func isWord(_ token: Slice<UnsafeRawBufferPointer>) -> Bool {
        func isSmall(_ byte: UInt8) -> Bool { (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte) }
        func isCapital(_ byte: UInt8) -> Bool { (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(byte) }
        func isLetter(_ byte: UInt8) -> Bool { isSmall(byte) || isCapital(byte) || byte >= 0x80 }
        guard let first = token.firstIndex(where: isLetter), let last = token.lastIndex(where: isLetter),
            !token.contains(where: { $0.isASCIIDigit })
        else { return false }
        let letters = token[first...last]
        return letters.allSatisfy { isLetter($0) || $0 == UInt8(ascii: "'") || $0 == UInt8(ascii: "-") }
            && !zip(letters, letters.dropFirst()).contains { isSmall($0) && isCapital($1) }
    }
}
