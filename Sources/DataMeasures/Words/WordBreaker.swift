internal import CICU
internal import CoreAlgorithms
internal import QuorumCore

/// Splits text into words: segments between UAX #29 word boundaries that contain a letter or digit.
///
/// Stretches of ASCII and Latin letters between spaces take a fast path with the same rules, and the rest goes through ICU. As in CLDR's
/// root locale, a colon ends a word.
struct WordBreaker: ~Copyable {
    /// The ICU and Unicode versions, which affect word counts.
    static var version: String { String(cString: icu_version_name()) }

    /// A shorter stretch of ASCII is not worth restarting ICU for.
    private static let minASCIIStretch = 24
    private static let atSign = UInt8(ascii: "@")
    private static let underscore = UInt8(ascii: "_")

    private let icu: OpaquePointer?
    /// The kind of each byte.
    private let kinds: UnsafeMutablePointer<UInt8>

    init() {
        icu = icu_words_open()
        kinds = .allocate(capacity: 256)
        for byte in 0..<256 { kinds[byte] = ASCIIKind.of(UInt8(byte)) }
    }

    deinit {
        if let icu { icu_breaks_close(icu) }
        kinds.deallocate()
    }

    /// Calls `body` with the range of each word of `text`, in order.
    @inline(__always)
    borrowing func forEachWord(in text: UnsafeRawBufferPointer, _ body: (Range<Int>) -> Void) {
        WorkCounter.segmentedTexts.add()
        var start = 0
        while start < text.count {
            let other = Self.nextUnicodeStretch(in: text, from: start)
            forEachLatinWord(in: .init(rebasing: text[..<other.lowerBound]), from: start, body)
            guard !other.isEmpty else { return }
            forEachUnicodeWord(in: .init(rebasing: text[other])) {
                body(other.lowerBound + $0.lowerBound..<other.lowerBound + $0.upperBound)
            }
            start = other.upperBound
        }
    }

    /// The stretch reaches from a space up to a space, which no word spans. It is empty at the end of the text.
    private static func nextUnicodeStretch(in text: UnsafeRawBufferPointer, from start: Int) -> Range<Int> {
        var next = endOfLatin(in: text, from: start)
        guard next < text.count else { return next..<next }
        let first = text[start..<next].lastIndex(of: 0x20) ?? start
        while true {
            let end = text.offset(from: next) { $0.matches(" ") }
            next = endOfLatin(in: text, from: end)
            if next == text.count || next - end >= minASCIIStretch { return first..<end }
        }
    }

    /// Skips ASCII and the letters from À to ɿ, which leave out × and ÷.
    private static func endOfLatin(in text: UnsafeRawBufferPointer, from start: Int) -> Int {
        var end = text.endOfASCII(from: start)
        while end + 1 < text.count, (0xC3...0xC9).contains(text[end]), text[end + 1] & 0xC0 == 0x80,
            text[end] != 0xC3 || text[end + 1] | 0x20 != 0xB7
        {
            end = text.endOfASCII(from: end + 2)
        }
        return end
    }

    /// The same without the fast path.
    borrowing func forEachUnicodeWord(in text: UnsafeRawBufferPointer, _ body: (Range<Int>) -> Void) {
        // Some ICU versions treat @ as a letter, whereas UAX #29 breaks at it.
        if text.contains(Self.atSign) {
            let spaced = text.map { $0 == Self.atSign ? 0x20 : $0 }
            spaced.withUnsafeBytes { forEachICUWord(in: $0, body) }
        } else {
            forEachICUWord(in: text, body)
        }
    }

    private borrowing func forEachICUWord(in text: UnsafeRawBufferPointer, _ body: (Range<Int>) -> Void) {
        guard let icu, let bytes = text.bindMemory(to: CChar.self).baseAddress,
            icu_breaks_start(icu, bytes, Int64(text.count))
        else { return }
        var start = 0
        while true {
            let end = Int(icu_breaks_next(icu))
            if end < 0 { return }
            let isWord = icu_breaks_is_word(icu)
            // ICU counts a run of underscores as a word.
            if isWord, text[start] != Self.underscore || !text[start..<end].allSatisfy({ $0 == Self.underscore }) {
                body(start..<end)
            }
            start = end
        }
    }

    @inline(__always)
    private borrowing func forEachLatinWord(
        in text: UnsafeRawBufferPointer, from first: Int, _ body: (Range<Int>) -> Void
    ) {
        // The start of a word that goes on in the next run.
        var openWord: Int?
        text.forEachRunOfWordBytes(from: first) { run in
            let start = openWord ?? run.lowerBound
            let end = run.upperBound
            // Some punctuation continues a word if it is between two letters or two digits.
            if end &+ 1 < text.count, text[end] != 0x20, case let before = kind(text[end &- 1]),
                kind(text[end &+ 1]) == before,
                ASCIIKind.joins(kind(text[end]), before)
            {
                openWord = start
                return
            }
            openWord = nil
            // A run of underscores alone is not a word.
            if text[start] == Self.underscore, text[start..<end].allSatisfy({ $0 == Self.underscore }) { return }
            body(Range(uncheckedBounds: (start, end)))
        }
    }

    @inline(__always)
    private borrowing func kind(_ byte: UInt8) -> UInt8 { kinds[Int(byte)] }
}

/// The word-break classes of ASCII characters. Any other byte is part of a Latin letter.
private enum ASCIIKind {
    static let letter: UInt8 = 0
    static let digit: UInt8 = 1
    /// `'` and `.`, inside words and numbers.
    static let anyMiddle: UInt8 = 2
    /// `,` and `;`, inside numbers.
    static let numberMiddle: UInt8 = 3
    static let other: UInt8 = 4

    static func of(_ byte: UInt8) -> UInt8 {
        if byte.isASCIILetter || byte >= 0x80 { return letter }
        if byte.isASCIIDigit { return digit }
        switch byte {
        case UInt8(ascii: "'"), UInt8(ascii: "."): return anyMiddle
        case UInt8(ascii: ","), UInt8(ascii: ";"): return numberMiddle
        default: return other
        }
    }

    /// Whether a mark joins two letters, or two digits.
    @inline(__always)
    static func joins(_ mark: UInt8, _ sides: UInt8) -> Bool {
        mark == anyMiddle && sides <= digit || mark == numberMiddle && sides == digit
    }
}
