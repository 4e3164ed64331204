internal import LabelStore
internal import QuorumCore
internal import Transcripts

/// A stretch of a recording with its text: a segment of a transcript, or a row of predictions.
struct Utterance: Sendable {
    /// Very fast speech.
    private static let maxCharactersPerSecond = 25.0

    let row: Int
    let time: Range<Double>
    var text: String
    var words: [PredictedWord] = []
    var score: Double?
    var speaker: String?
    var channel: Int?
    var isSpeakerLocal = false

    var hasWordTimes: Bool { words.contains { $0.time != nil } }

    /// Its timed words, or else itself as a caption. If it was divided, that has the time of its own words.
    var timing: [TimedText] {
        let timed = words.timing(in: text)
        guard timed.isEmpty else { return timed }
        let start = words.first?.extent?.lowerBound
        let end = words.last?.extent?.upperBound
        return [TimedText(text, start: start ?? time.lowerBound, end: end ?? time.upperBound, kind: .cue)]
    }

    /// Whether some of it is said after a time. Recognisers often end their last segment far too late, so without word
    /// times that takes more text than could be said until then.
    func hasWords(after end: Double) -> Bool {
        guard time.upperBound > end else { return false }
        if let last = words.compactMap(\.time).max() { return last > end }
        return Double(text.count) > (end - time.lowerBound) * Self.maxCharactersPerSecond
    }

    /// The words, which share the time by their lengths.
    var estimatedWords: [PredictedWord] {
        let segment = TimedTranscript.Segment(start: time.lowerBound, end: time.upperBound, text: text)
        return Self.located(segment.estimatedWords, in: text)
    }

    /// Divides the text between runs of words. Punctuation between two words is divided at the space, so that it stays
    /// with its word.
    ///
    /// - Parameter runs: All words, in order.
    func divided(into runs: [ArraySlice<PredictedWord>]) -> [Utterance] {
        let scalars = Array(text.unicodeScalars)
        var start = 0
        return runs.indices.map { index in
            let next = index + 1 < runs.count ? runs[index + 1].first?.range.lowerBound : nil
            let gap = (runs[index].last?.range.upperBound ?? start)..<(next ?? scalars.count)
            let space = next == nil ? nil : gap.last { scalars[$0].properties.isWhitespace }
            let own = scalars[start..<(space ?? gap.upperBound)].drop(while: \.properties.isWhitespace)
            start = own.endIndex
            let words = runs[index].map { $0.moved(by: -own.startIndex) }
            return Utterance(
                row: row, time: time, text: String(String.UnicodeScalarView(own)).trimmed, words: words,
                score: words.compactMap(\.confidence).min() ?? score, speaker: speaker, channel: channel)
        }
    }

    fileprivate static func located(_ words: [TimedTranscript.Word], in text: String) -> [PredictedWord] {
        let scalars = Array(text.unicodeScalars)
        var located: [PredictedWord] = []
        for word in words where !word.text.isEmpty {
            let cursor = located.last?.range.upperBound ?? 0
            let spelling = word.text.unicodeScalars
            let near = scalars.indices[cursor...].prefix(200)
            guard let start = near.first(where: { scalars[$0...].starts(with: spelling) }) else { continue }
            located.append(
                PredictedWord(
                    range: start..<start + spelling.count, time: (word.start + word.end) / 2, confidence: word.score,
                    extent: word.start...max(word.start, word.end), isEstimated: word.isEstimated))
        }
        return located
    }
}

extension Utterance {
    /// Returns nil if the segment has no valid times.
    init?(_ segment: TimedTranscript.Segment, row: Int) {
        guard segment.start.isFinite, segment.end.isFinite, segment.end >= max(segment.start, 0) else { return nil }
        let text = segment.text.trimmed
        let words = Self.located(segment.words, in: text)
        self.init(
            row: row, time: max(segment.start, 0)..<segment.end, text: text, words: words,
            score: words.compactMap(\.confidence).min() ?? segment.score,
            speaker: segment.speaker.map { String($0.unicodeScalars.prefix(100)) }, channel: segment.channel,
            isSpeakerLocal: segment.isSpeakerLocal)
    }
}

extension [Utterance] {
    /// The whole transcript, which is as uncertain as its least certain part.
    var joined: (text: String, words: [WordConfidence], score: Double?) {
        var text = ""
        var length = 0
        var words: [WordConfidence] = []
        for part in self where !part.text.isEmpty {
            let bytes = text.utf8.count
            text.appendWords(part.text)
            length += text.utf8.count - bytes - part.text.utf8.count
            words += part.words.confidences(offset: length)
            length += part.text.unicodeScalars.count
        }
        return (text, words, compactMap(\.score).min())
    }
}

extension PredictedWord {
    fileprivate func moved(by offset: Int) -> PredictedWord {
        var word = self
        word.range = range.lowerBound + offset..<range.upperBound + offset
        return word
    }
}

extension Range<Double> {
    var length: Double { upperBound - lowerBound }

    /// How far apart the starts or the ends of two stretches are, whichever is more.
    func distance(to other: Range<Double>) -> Double {
        Swift.max(abs(lowerBound - other.lowerBound), abs(upperBound - other.upperBound))
    }
}
