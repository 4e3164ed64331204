internal import Documents
internal import QuorumCore
internal import TextAlignment

/// The smallest piece of a caption: a word, or a character in a script without spaces.
struct CaptionUnit {
    /// What lies between two units. The raw value is the cost of ending a cue there.
    enum Boundary: Double {
        case sentence = 0
        case longPause = 2
        case clause = 4
        case pause = 7
        case word = 16
        /// After what may be an article or a preposition, or before a Japanese particle.
        case phrase = 21
        case abbreviation = 40
        case withinWord = 100
    }

    private static let pauses = (short: 250, long: 600)

    let text: String
    let followsSpace: Bool
    let width: Int
    /// Milliseconds.
    let start: Int
    let end: Int
    /// What comes after it.
    var boundary = Boundary.sentence

    static func all(of words: some Sequence<TimedWords.Word>, sentences: SentenceBreaker?, within limits: CaptionLimits)
        -> [CaptionUnit]
    {
        var units = words.flatMap { Self.units(of: $0, within: limits) }
        let text = units.text
        let isBoundary = units.dropFirst().allSatisfy(\.followsSpace) ? [] : WordBoundaries().marks(in: text)
        let sentenceEnds = Set(Array(text.utf8).withUnsafeBufferPointer { sentences?.ends(in: $0) } ?? [])
        // Without capitals, the rules cannot tell the end of a sentence from an abbreviation.
        let hasCapitals = text.contains(where: \.isUppercase)
        var offset = 0
        for index in units.indices.dropLast() {
            let next = units[index + 1]
            offset += units[index].text.utf8.count + (next.followsSpace ? 1 : 0)
            let endsWord = next.followsSpace || isBoundary[offset]
            // Where no space comes between, the rules keep an opening quotation mark with the sentence before it.
            let opening = offset...offset + next.text.prefix(while: \.isPunctuation).utf8.count
            let endsSentence = opening.contains(where: sentenceEnds.contains)
            units[index].boundary =
                endsWord
                ? units[index].boundary(before: next, endsSentence: endsSentence, hasCapitals: hasCapitals)
                : .withinWord
        }
        return units
    }

    /// A word that is longer than a line falls into its characters.
    private static func units(of word: TimedWords.Word, within limits: CaptionLimits) -> [CaptionUnit] {
        func fits(_ text: String) -> Bool { limits.width(of: text) <= limits.lineWidth }
        let pieces = WordBreaks.words(in: word.text)
            .flatMap { fits($0) ? [$0] : $0.map { String($0) } }
            .flatMap { fits($0) ? [$0] : $0.unicodeScalars.map { String($0) } }
        let start = CueTime(seconds: word.start).milliseconds
        let end = CueTime(seconds: word.end).milliseconds
        func time(_ index: Int) -> Int { max(0, start + (end - start) * index / pieces.count) }
        return pieces.enumerated().map { index, piece in
            CaptionUnit(
                text: piece, followsSpace: index == 0 && word.followsSpace, width: limits.width(of: piece),
                start: time(index), end: time(index + 1))
        }
    }

    private func boundary(before next: CaptionUnit, endsSentence: Bool, hasCapitals: Bool) -> Boundary {
        guard let last = text.unicodeScalars.last, let first = next.text.unicodeScalars.first else { return .word }
        // French sets its quotation marks and some punctuation off with spaces.
        let opens =
            text.count == 1 && [.openPunctuation, .initialPunctuation].contains(last.properties.generalCategory)
        let closes =
            first.properties.isTerminalPunctuation
            || [.closePunctuation, .finalPunctuation].contains(first.properties.generalCategory)
        if opens || text == "-" || closes && next.text.allSatisfy(\.isPunctuation) { return .withinWord }

        let marks = text.unicodeScalars.reversed().map(\.properties).prefix {
            !$0.isAlphabetic && $0.numericType == nil
        }
        let pause = next.start - end
        if endsSentence, last == "." || !first.properties.isLowercase { return .sentence }
        if pause >= Self.pauses.long { return .longPause }
        if last == ".", marks.count == 1, hasCapitals { return pause >= Self.pauses.short ? .word : .abbreviation }
        // Where words need no space, one ends a clause.
        let isSpaced = next.followsSpace && !WordBreaks.needsSpace(between: text, and: next.text)
        if marks.contains(where: \.isTerminalPunctuation) || "…–—»".unicodeScalars.contains(last)
            || isSpaced && !last.isASCII && !first.isASCII
        {
            return .clause
        }
        if pause >= Self.pauses.short { return .pause }
        let isHiragana = (0x3041...0x309F).contains(first.value)
        return isHiragana || text.count <= 3 && (last.properties.isCased || last.isASCII) ? .phrase : .word
    }
}

extension Collection<CaptionUnit> {
    /// The units on one line.
    var text: String { reduce(into: "") { $0 += ($1.followsSpace && !$0.isEmpty ? " " : "") + $1.text } }
}
