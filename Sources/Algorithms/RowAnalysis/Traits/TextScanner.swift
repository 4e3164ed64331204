internal import CoreAlgorithms

/// Divides UTF-8 text into classes of characters, and into tokens.
///
/// Unlike the words of the text statistics, tokens include punctuation, which is where damage often shows.
package struct TextScanner {
    /// A word in lower case, a number or a single mark, as a hash whose last two bits say which.
    struct Token {
        let key: UInt64

        var isWord: Bool { key & 1 != 0 }
        var isMark: Bool { key & 2 != 0 }
    }

    private static let ascii = (0..<128).map { CharacterClass(Unicode.Scalar(UInt8($0))) }
    /// Of a longer text, the start and the end are read.
    private static let maxBytes = 4000

    /// Those of ASCII, and then those of `others`.
    private var classes = ascii
    private var others = KeyNumbers()
    /// For each hash of three words, the number of the last text that had it.
    private var lastTexts = [Int32](repeating: 0, count: 1 << 13)
    private var textCount: Int32 = 0

    package init() {}

    /// Calls `body` for each character that starts in the range.
    @inline(__always)
    mutating func forEachCharacter(
        in text: [UInt8], _ range: Range<Int>, _ body: (CharacterClass, _ value: UInt32, _ start: Int) -> Void
    ) {
        for index in range where text[index] & 0xC0 != 0x80 {
            let (place, value) = text[index] < 0x80 ? (Int(text[index]), UInt32(text[index])) : decode(text, at: index)
            body(classes[place], value, index)
        }
    }

    @inline(__always)
    mutating func forEachToken(in text: [UInt8], _ body: (Token, Range<Int>) -> Void) {
        let half = text.count <= Self.maxBytes ? text.count : Self.maxBytes / 2
        for range in [0..<half, max(half, text.count - half)..<text.count] {
            var start = -1
            var hash: UInt64 = 0
            var flags: UInt64 = 0
            var mayContinue = false
            forEachCharacter(in: text, range) { character, value, index in
                let joins = character.isLetter && !character.standsAlone || character.isDigit
                if !joins || !mayContinue {
                    if start >= 0 { body(Token(key: hash << 2 | flags), start..<index) }
                    start = value > 0x20 ? index : -1
                    hash = 0
                    flags = character.isLetter ? 1 : character.isDigit ? 0 : 2
                }
                hash = hash &* 0x100_0000_01B3 &+ UInt64(joins && value < 0x80 ? value | 0x20 : value)
                mayContinue = joins
            }
            if start >= 0 { body(Token(key: hash << 2 | flags), start..<range.upperBound) }
        }
    }

    mutating func tokens(of text: [UInt8]) -> [Token] {
        var tokens: [Token] = []
        forEachToken(in: text) { token, _ in tokens.append(token) }
        return tokens
    }

    /// How many times longer a text is than its distinct runs of three words. NaN without words.
    mutating func repetition(of tokens: [Token]) -> Double {
        textCount += 1
        var window: UInt64 = 0
        var words = 0
        var distinct = 0
        for token in tokens where token.isWord {
            window = window << 22 ^ ByteHash.hash(word: token.key, seed: 0) >> 42
            let slot = Int(ByteHash.hash(word: window, seed: 0) >> 51)
            if lastTexts[slot] != textCount { distinct += 1 }
            lastTexts[slot] = textCount
            words += 1
        }
        return Double(words) / Double(distinct)
    }

    /// - Returns: The character's place in `classes`, and its scalar.
    private mutating func decode(_ text: [UInt8], at index: Int) -> (Int, UInt32) {
        var bytes = text[index...].makeIterator()
        var decoder = UTF8()
        let scalar: Unicode.Scalar =
            if case .scalarValue(let scalar) = decoder.decode(&bytes) { scalar } else { "\u{FFFD}" }
        let place = 128 + others.insert(UInt64(scalar.value))
        if place == classes.count { classes.append(CharacterClass(scalar)) }
        return (place, scalar.value)
    }
}
