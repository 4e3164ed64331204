internal import Consensus
internal import QuorumCore

/// A text as tokens, which are compared, and as written words, which go into drafts.
struct SplitText {
    struct Word {
        /// Its UTF-8 in the text, with its punctuation.
        var range: Range<Int>
        /// "Ill-disposed" has two, and so has "21".
        var tokens: Range<Int>
        /// The bytes of its tokens and a space for each, as a measure of how long it takes to say.
        var length: Int
        var endsSentence = false
    }

    private static let normalisation: TextNormalisation = [.default, .foldsCompatibility, .spellsNumerals]

    private(set) var tokens: [Token] = []
    private(set) var words: [Word] = []
    private let utf8: [UInt8]

    init(_ text: String, vocabulary: inout Vocabulary) {
        utf8 = Array(text.utf8)
        let split = TranscriptWords(text, normalisation: Self.normalisation)
        for (key, range) in zip(split.keys, zip(split.written, split.ranges).map(Self.trimmed)) {
            let (index, length) = (tokens.count, key.utf8.count + 1)
            tokens.append(vocabulary.token(for: key))
            if let last = words.last, range.isEmpty || isHyphenated(last.range, to: range) {
                words[words.count - 1] = Word(
                    range: range.isEmpty ? last.range : last.range.lowerBound..<range.upperBound,
                    tokens: last.tokens.lowerBound..<index + 1, length: last.length + length)
            } else {
                words.append(Word(range: range, tokens: index..<index + 1, length: length))
            }
        }
        for index in words.indices.dropLast() { passOpeningMarks(after: index) }
        for index in words.indices { words[index].endsSentence = endsSentence(index) }
    }

    /// Takes the words as they are given. One that is only punctuation has no tokens and no length.
    init(words written: [String], vocabulary: inout Vocabulary) {
        utf8 = Array(written.joined(separator: " ").utf8)
        for word in written {
            let keys = TranscriptWords(word, normalisation: Self.normalisation).keys
            let start = words.last.map { $0.range.upperBound + 1 } ?? 0
            words.append(
                Word(
                    range: start..<start + word.utf8.count, tokens: tokens.count..<tokens.count + keys.count,
                    length: keys.reduce(0) { $0 + $1.utf8.count + 1 }))
            for key in keys { tokens.append(vocabulary.token(for: key)) }
        }
        for index in words.indices { words[index].endsSentence = endsSentence(index) }
    }

    /// The index of each token's word.
    var wordsOfTokens: [Int] { words.indices.flatMap { repeatElement($0, count: words[$0].tokens.count) } }

    /// Whether a sentence starts at a word. The end of the text counts too.
    func startsSentence(at word: Int) -> Bool { word == 0 || words[word - 1].endsSentence }

    func isWholeSentences(_ range: Range<Int>) -> Bool {
        startsSentence(at: range.lowerBound) && startsSentence(at: range.upperBound)
    }

    /// Whether the original has a space before a word. nil after a line break, which may or may not stand for one.
    func followsSpace(_ word: Int) -> Bool? {
        let space = space(before: word)
        return space.contains(UInt8(ascii: "\n")) ? nil : !space.isEmpty
    }

    func length(of range: Range<Int>) -> Int { words[range].reduce(0) { $0 + $1.length } }

    /// The words as they are written, on one line.
    func written(_ range: Range<Int>) -> String {
        guard !range.isEmpty else { return "" }
        let bytes = utf8[words[range.lowerBound].range.lowerBound..<words[range.upperBound - 1].range.upperBound]
        return String(decoding: bytes.split { $0 <= 0x20 }.joined(separator: [0x20]).map { $0 }, as: UTF8.self)
    }

    /// Spaces outside of ASCII, such as the indentation of Chinese paragraphs, come attached to a word.
    private static func trimmed(_ word: String, at range: Range<Int>) -> Range<Int> {
        func spaceBytes(_ scalars: some Sequence<Unicode.Scalar>) -> Int {
            scalars.prefix(while: \.properties.isWhitespace).reduce(0) { $0 + UTF8.width($1) }
        }
        guard word.utf8.contains(where: { $0 >= 0x80 || $0 <= 0x20 }) else { return range }
        let start = range.lowerBound + spaceBytes(word.unicodeScalars)
        return start..<max(start, range.upperBound - spaceBytes(word.unicodeScalars.reversed()))
    }

    /// Punctuation that stands alone comes attached to the word before it, but the `— «` of a dialogue opens the next.
    private mutating func passOpeningMarks(after word: Int) {
        let range = words[word].range
        guard utf8[range].contains(where: { $0 <= 0x20 }) else { return }
        let scalars = scalars(of: word)
        guard let last = scalars.lastIndex(where: { $0.properties.isAlphabetic || $0.properties.numericType != nil }),
            let first = scalars[last...].drop(while: { !$0.properties.isWhitespace }).firstIndex(where: {
                $0 == "\n" || [.openPunctuation, .initialPunctuation].contains($0.properties.generalCategory)
            })
        else { return }
        let (kept, passed) = (String(scalars[..<first]), String(scalars[first...]))
        let cut = range.lowerBound + kept.utf8.count
        words[word].range = Self.trimmed(kept, at: range.lowerBound..<cut)
        let start = Self.trimmed(passed, at: cut..<range.upperBound).lowerBound
        words[word + 1].range = start..<words[word + 1].range.upperBound
    }

    private func isHyphenated(_ first: Range<Int>, to second: Range<Int>) -> Bool {
        first.count > 1 && first.upperBound == second.lowerBound && utf8[first.upperBound - 1] == UInt8(ascii: "-")
            && utf8[first.upperBound - 2] != UInt8(ascii: "-")
    }

    private func space(before word: Int) -> ArraySlice<UInt8> {
        utf8[(word > 0 ? words[word - 1].range.upperBound : 0)..<words[word].range.lowerBound]
    }

    private func scalars(of word: Int) -> String.UnicodeScalarView {
        String(decoding: utf8[words[word].range], as: UTF8.self).unicodeScalars
    }

    /// Headings and the lines of a script end without a full stop. A wrapped line mostly goes on in lower case.
    private func endsSentence(_ word: Int) -> Bool {
        guard word + 1 < words.count else { return true }
        let lineBreaks = space(before: word + 1).count { $0 == UInt8(ascii: "\n") }
        if lineBreaks > 1 || lineBreaks == 1 && scalars(of: word + 1).first?.properties.isLowercase == false {
            return true
        }
        return scalars(of: word).reversed().lazy.map(\.properties)
            .prefix { !$0.isAlphabetic && $0.numericType == nil }.contains(where: \.isSentenceTerminal)
    }
}
