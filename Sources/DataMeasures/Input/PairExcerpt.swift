/// Two texts side by side, and the words that they share.
enum PairExcerpt {
    /// How much of a text is searched for a shared passage.
    static let maxScalars = 50_000
    /// Shorter runs of equal words are coincidences, unless they are all that a text has.
    private static let minRun = 3
    private static let minPassage = 5
    private static let wordsBeforePassage = 4

    /// Excerpts of both texts. If a shared passage starts late in one, its excerpt starts shortly before that.
    static func excerpts(_ a: String, _ b: String) -> (String, String) {
        let (first, second) = (words(in: a), words(in: b))
        let start = [13, minPassage].lazy.compactMap { firstSharedRun(first, second, length: $0) }.first
        func excerpt(_ text: String, _ words: [Word], from index: Int?) -> String {
            guard let index, index > 2 * wordsBeforePassage else { return Excerpt.of(text) }
            // Masking comes first, so that an excerpt cannot start inside an address or a number.
            let masked = PersonalDataKind.masking(text)
            let maskedWords = self.words(in: masked)
            let shared = firstSharedRun(maskedWords, Array(words[index...].prefix(minPassage)), length: minPassage)
            guard let shared, shared.a > wordsBeforePassage else { return Excerpt.prefix(of: masked) }
            return Excerpt.prefix(of: "…" + masked[maskedWords[shared.a - wordsBeforePassage].range.lowerBound...])
        }
        return (excerpt(a, first, from: start?.a), excerpt(b, second, from: start?.b))
    }

    /// Divides a text into the stretches that it shares with another, and the rest.
    static func stretches(of text: String, sharedWith other: String) -> [(text: String, isShared: Bool)] {
        let (own, others) = (words(in: text), words(in: other))
        let length = min(minRun, own.count, others.count)
        guard length > 0 else { return [(text, text == other)] }
        let runs = Set((0...others.count - length).map { others[$0..<$0 + length].map(\.key) })
        var shared: [Range<Int>] = []
        for start in 0...own.count - length where runs.contains(own[start..<start + length].map(\.key)) {
            let first = shared.last.map { $0.upperBound > start } == true ? shared.removeLast().lowerBound : start
            shared.append(first..<start + length)
        }
        var (stretches, end): ([(text: String, isShared: Bool)], String.Index) = ([], text.startIndex)
        for run in shared {
            let range = own[run.lowerBound].range.lowerBound..<own[run.upperBound - 1].range.upperBound
            stretches += [(String(text[end..<range.lowerBound]), false), (String(text[range]), true)]
            end = range.upperBound
        }
        return (stretches + [(String(text[end...]), false)]).filter { !$0.text.isEmpty }
    }

    private typealias Word = (key: String, range: Range<String.Index>)

    /// Each letter of a script without spaces counts as a word.
    private static func words(in text: String) -> [Word] {
        var ranges: [Range<String.Index>] = []
        var continues = false
        for index in text.indices {
            let character = text[index]
            let isLetter = character.isLetter || character.isNumber
            let isSpaced = character.unicodeScalars.first!.value < 0x2E80
            if isLetter {
                ranges.append(
                    (continues && isSpaced ? ranges.removeLast().lowerBound : index)..<text.index(after: index))
            }
            continues = isLetter && isSpaced
        }
        return ranges.map { (text[$0].lowercased(), $0) }
    }

    private static func firstSharedRun(_ a: [Word], _ b: [Word], length: Int) -> (a: Int, b: Int)? {
        guard a.count >= length, b.count >= length else { return nil }
        let starts = Dictionary(
            (0...b.count - length).map { (b[$0..<$0 + length].map(\.key), $0) }, uniquingKeysWith: min)
        for start in 0...a.count - length {
            if let other = starts[a[start..<start + length].map(\.key)] { return (start, other) }
        }
        return nil
    }
}
