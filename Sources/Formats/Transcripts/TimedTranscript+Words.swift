internal import Documents
internal import QuorumCore

/// A word or a part of one as a file has it. It may lack times, and may differ from the text in case and punctuation.
struct TimedPiece {
    var text: String
    var time: ClosedRange<Double>?
    var score: Double?
}

extension TimedTranscript {
    /// All words in order. Where a segment has no times for them, they share its time by their lengths.
    package var timedWords: [Word] { segments.flatMap { $0.words.isEmpty ? $0.estimatedWords : $0.words } }

    /// The time from `start` to `end`, or nil if that is no stretch of a recording.
    ///
    /// Recognisers round, so a start just before zero, or an end just before the start, is corrected.
    static func time(from start: Double?, to end: Double?) -> ClosedRange<Double>? {
        guard let start, let end, start > -0.1, end > start - 0.1, max(start, end) < 1e7 else { return nil }
        return max(start, 0)...max(start, end, 0)
    }
}

extension TimedTranscript.Segment {
    /// How many letters of the text a piece may skip, where the pieces before it were not found.
    private static let maxSkip = 60

    /// The words of the text, which share the segment's time by their lengths.
    package var estimatedWords: [TimedTranscript.Word] { TextUnit.all(in: text).words(during: start...max(start, end)) }

    /// Divides the text into words, with the times of the pieces that spell them. Others get the time between those.
    mutating func timeWords(by pieces: [TimedPiece]) {
        text = text.singleSpaced
        let times = pieces.compactMap(\.time)
        // After voice activity detection, whisper.cpp's tokens are on another timeline than their segment.
        guard 2 * times.count(where: { $0.upperBound >= start - 1 && $0.lowerBound <= end + 1 }) > times.count
        else { return }
        var units = TextUnit.all(in: text)
        let letters = units.flatMap(\.letters)
        let owners = units.indices.flatMap { repeatElement($0, count: units[$0].letters.count) }
        var cursor = 0
        for piece in pieces {
            let key = piece.text.letters
            let candidates = cursor..<max(cursor, min(letters.count, cursor + Self.maxSkip))
            guard !key.isEmpty,
                let first = candidates.first(where: {
                    ($0 == cursor || owners[$0] != owners[$0 - 1]) && letters[$0...].starts(with: key)
                })
            else { continue }
            cursor = first + key.count
            var offset = first
            while offset < cursor {
                let (unit, from) = (owners[offset], offset)
                while offset < cursor, owners[offset] == unit { offset += 1 }
                if from > first, !units[unit].followsSpace { units[unit].continuesWord = true }
                let share = Double(from - first) / Double(key.count)...Double(offset - first) / Double(key.count)
                units[unit].add(piece.time?.part(share), score: piece.score)
            }
        }
        if units.contains(where: { $0.time != nil }) { words = units.words(during: start...end) }
    }
}

/// The shortest part of a text that can be a word: what is between spaces or, in a script without them, a character.
private struct TextUnit {
    var text: Substring
    var letters: [Unicode.Scalar]
    var followsSpace: Bool
    /// Whether a recogniser has it in one word with the unit before it.
    var continuesWord = false
    var time: ClosedRange<Double>?
    var score: Double?

    /// Punctuation belongs to the word before it, unless it opens a quotation or a bracket.
    static func all(in text: String) -> [TextUnit] {
        var units: [TextUnit] = []
        var (followsSpace, followsUnspaced) = (true, false)
        var opening: String.Index?
        for index in text.indices {
            let (character, end) = (text[index], text.index(after: index))
            guard !character.isWhitespace, let scalar = character.unicodeScalars.first else {
                followsSpace = true
                continue
            }
            let letters = character.unicodeScalars.letters
            let isAttached = end < text.endIndex && !text[end].isWhitespace
            let opens = scalar.properties.generalCategory == .openPunctuation || followsSpace && isAttached
            if letters.isEmpty, opening != nil || units.isEmpty || opens {
                opening = opening ?? index
            } else if !letters.isEmpty, followsSpace || followsUnspaced || scalar.isUnspaced || units.isEmpty {
                units.append(
                    TextUnit(text: text[(opening ?? index)..<end], letters: letters, followsSpace: followsSpace))
                (opening, followsSpace, followsUnspaced) = (nil, false, scalar.isUnspaced)
            } else {
                units[units.count - 1].text = text[units[units.count - 1].text.startIndex..<end]
                units[units.count - 1].letters += letters
                opening = nil
            }
        }
        guard let opening else { return units }
        guard let last = units.popLast() else {
            return [TextUnit(text: text[opening...], letters: [], followsSpace: true)]
        }
        return units + [
            TextUnit(text: text[last.text.startIndex...], letters: last.letters, followsSpace: last.followsSpace)
        ]
    }

    mutating func add(_ other: ClosedRange<Double>?, score: Double?) {
        if let other {
            time = min((time ?? other).lowerBound, other.lowerBound)...max((time ?? other).upperBound, other.upperBound)
        }
        self.score = [self.score, score].compactMap { $0 }.min()
    }
}

extension [TextUnit] {
    /// Gives each run of units without times the time between its neighbours.
    fileprivate func words(during time: ClosedRange<Double>) -> [TimedTranscript.Word] {
        var words: [TimedTranscript.Word] = []
        var (index, wordStart) = (0, 0)
        while index < count {
            let run = self[index].time == nil ? self[index...].prefix { $0.time == nil } : self[index...index]
            let from = words.last?.end ?? time.lowerBound
            let to = run.endIndex < count ? self[run.endIndex].time?.lowerBound : nil
            let span = (self[index].time ?? from...Swift.max(from, to ?? time.upperBound)).clamped(to: time)
            let total = Double(run.reduce(0) { $0 + $1.letters.count + 1 })
            var done = 0.0
            for (position, unit) in zip(run.indices, run) {
                let length = Double(unit.letters.count + 1)
                let own = span.part(done / total...(done + length) / total)
                done += length
                let previous = unit.continuesWord ? words.popLast() : nil
                if previous == nil { wordStart = position }
                let isLast = position + 1 == count || !self[position + 1].continuesWord
                let text = unit.text.base[self[wordStart].text.startIndex..<unit.text.endIndex]
                let start = previous?.start ?? Swift.max(own.lowerBound, words.last?.start ?? 0)
                words.append(
                    TimedTranscript.Word(
                        text: isLast ? String(text) : "", start: start, end: Swift.max(start, own.upperBound),
                        score: [previous?.score, unit.score].compactMap { $0 }.min(), isEstimated: unit.time == nil))
            }
            index = run.endIndex
        }
        return words
    }
}

extension [TimedTranscript.Segment] {
    /// A pause of this many seconds between two words ends an utterance.
    private static let pause = 0.5
    private static let maxUtterance = 20.0

    /// Whether the file has a segment for each word, as `whisper-cli --max-len 1` writes it.
    var areSingleWords: Bool {
        let gaps = zip(self, dropFirst()).count { $1.start - $0.end >= Self.pause }
        return count > 2 && 2 * gaps < count && allSatisfy { $0.words.count < 2 && !$0.text.isEmpty }
            && 10 * count { TextUnit.all(in: $0.text).count > 1 } < count
    }

    /// Joins sorted segments of one word each, separately for each speaker and channel.
    package func joinedIntoUtterances() -> [TimedTranscript.Segment] {
        var utterances: [TimedTranscript.Segment] = []
        var open: [String?: [Int?: Int]] = [:]
        for segment in self {
            let score = segment.words.first?.score ?? segment.score
            let word = TimedTranscript.Word(text: segment.text, start: segment.start, end: segment.end, score: score)
            guard let index = open[segment.speaker]?[segment.channel],
                segment.start - utterances[index].end < Self.pause,
                segment.end - utterances[index].start <= Self.maxUtterance,
                !".?!。？！".contains(utterances[index].text.last ?? " ")
            else {
                open[segment.speaker, default: [:]][segment.channel] = utterances.count
                utterances.append(segment)
                (utterances[utterances.count - 1].words, utterances[utterances.count - 1].score) = ([word], nil)
                continue
            }
            utterances[index].text.appendWords(segment.text)
            utterances[index].end = Swift.max(utterances[index].end, segment.end)
            utterances[index].words.append(word)
        }
        return utterances
    }
}

extension ClosedRange<Double> {
    /// - Parameter share: Within 0...1.
    fileprivate func part(_ share: ClosedRange<Double>) -> ClosedRange<Double> {
        let length = upperBound - lowerBound
        let end = share.upperBound == 1 ? upperBound : lowerBound + length * share.upperBound
        return Swift.min(end, lowerBound + length * share.lowerBound)...end
    }
}

extension Sequence<Unicode.Scalar> {
    /// The letters and digits in lower case, by which words are compared.
    fileprivate var letters: [Unicode.Scalar] {
        compactMap { scalar in
            if scalar.isASCII {
                let byte = UInt8(scalar.value)
                return byte.isLetter ? Unicode.Scalar(byte | 0x20) : byte.isASCIIDigit ? scalar : nil
            }
            guard scalar.properties.isAlphabetic || scalar.properties.numericType != nil else { return nil }
            return scalar.properties.lowercaseMapping.unicodeScalars.first
        }
    }
}

extension String {
    var letters: [Unicode.Scalar] { unicodeScalars.letters }

    /// Appends more of a text, after a space if its script has spaces.
    package mutating func appendWords(_ more: String) {
        if let last = unicodeScalars.last, let first = more.unicodeScalars.first,
            !(last.isUnspaced && first.isUnspaced)
        {
            append(" ")
        }
        append(more)
    }

    /// On one line, without control characters and with one space between words.
    var singleSpaced: String {
        var result = ""
        for line in unicodeScalars.split(whereSeparator: { $0 == "\n" || $0 == "\r" }) {
            let words = line.split { $0.value <= 0x20 || $0.value == 0x7F || $0.properties.isWhitespace }
            result.appendWords(words.map(String.init).joined(separator: " "))
        }
        return result
    }
}
