import QuorumCore
import ServiceRecords
import TextAlignment

/// The words of a model's transcript, as its text spells them, with their times and confidences.
struct Transcript {
    /// A word or token as the server lists it. It may lack the text's punctuation, or be only part of a word.
    struct Piece {
        let text: String
        /// The middle of the piece, in seconds. Whisper stretches words into the pauses beside them, so their starts
        /// and ends often lie beyond a cut.
        var time: Double?
        var confidence: Double?
        /// From its start to its end, in seconds of the audio that was sent.
        var extent: ClosedRange<Double>?
    }

    struct Word {
        var scalars: [Unicode.Scalar] = []
        var followsSpace = false
        var time: Double?
        var confidence: Double?
        var extent: ClosedRange<Double>?
    }

    let words: [Word]

    /// False for silence, and for the marks such as "♪" or "..." that Whisper writes where nobody speaks.
    var hasSpeech: Bool { words.contains { $0.scalars.contains(where: \.isSpoken) } }

    var isTimed: Bool { !hasSpeech || words.contains { $0.time != nil } }

    var timing: [TimedText] {
        words.compactMap { word in
            word.extent.map {
                TimedText(String(String.UnicodeScalarView(word.scalars)), start: $0.lowerBound, end: $0.upperBound)
            }
        }
    }

    /// Moves the words out of the pauses, so that each also goes to the chunk in which it is spoken.
    func placed(on activity: SpeechActivity?) -> Transcript {
        guard let activity else { return self }
        let shortened = shorteningStretchedWords(on: activity.speech)
        var placed = shortened.words
        for (index, timed) in zip(words.indices.filter { words[$0].extent != nil }, activity.placing(shortened.timing))
        where placed[index].extent != timed.start...timed.end {
            placed[index].extent = timed.start...timed.end
            placed[index].time = timed.middle
        }
        return Transcript(words: placed)
    }

    /// Deals the words out to the adjacent chunks that make up the audio. Each word goes to one chunk, in order,
    /// and its time then counts from the start of that chunk.
    ///
    /// - Parameter durations: The lengths of the chunks in seconds.
    func divided(amongChunksOf durations: [Double]) -> [Transcript] {
        var chunks = [[Word]](repeating: [], count: durations.count)
        var chunk = 0
        var start = 0.0
        var end = durations.first ?? 0
        let whole = 0...durations.reduce(0, +)
        for var word in words {
            while chunk + 1 < durations.count, let time = word.time, time >= end {
                chunk += 1
                start = end
                end = end + durations[chunk]
            }
            word.time = word.time.map { min(max($0, start), end) - start }
            word.extent = (word.extent?.clamped(to: whole)).map { $0.lowerBound - start...$0.upperBound - start }
            chunks[chunk].append(word)
        }
        return chunks.map(Transcript.init(words:))
    }

    /// The transcript as an answer. Its score is that of its least certain word, because one wrong word makes it wrong.
    var outcome: ModelOutcome {
        guard hasSpeech else { return .empty }
        var text: [Unicode.Scalar] = []
        var confidences: [WordConfidence] = []
        var times: [WordTime] = []
        for word in words {
            if word.followsSpace, !text.isEmpty { text.append(" ") }
            let start = text.count
            text += word.scalars
            if let time = word.time {
                times.append(WordTime(range: start..<text.count, seconds: time, extent: word.extent))
            }
            guard let confidence = word.confidence else { continue }
            let rounded = (min(max(confidence, 0), 1) * 1000).rounded() / 1000
            confidences.append(WordConfidence(start: start, end: text.count, confidence: rounded))
        }
        guard text.count <= AnswerSchema.maxTranscriptLength else {
            return .failed(ModelProblem(.invalidResponse, detail: "the transcript has \(text.count) characters"))
        }
        var answer = ModelAnswer(
            label: String(String.UnicodeScalarView(text)), score: confidences.map(\.confidence).min(),
            words: confidences)
        answer.times = times
        answer.timing = timing
        return .answer(answer)
    }
}

extension Transcript {
    /// Splits a text into words: at spaces, and between pieces in scripts that are written without spaces.
    ///
    /// - Parameter confidence: For words that no piece covers.
    init(_ text: String, pieces: [Piece], confidence: Double? = nil) {
        let text = String(text.unicodeScalars.filter { $0 != "\0" })
        let bytes = Array(text.utf8)
        let ranges = WordBreaks.ranges(in: text)
        let scalars = Array(text.unicodeScalars)
        let starts = Self.locate(pieces, in: scalars)
        func scalarCount(_ range: Range<Int>) -> Int { bytes[range].count { !UTF8.isContinuation($0) } }
        var words: [Word] = []
        var previousEnd = (byte: 0, scalar: 0)
        for range in ranges {
            let start = previousEnd.scalar + scalarCount(previousEnd.byte..<range.lowerBound)
            let indices = start..<start + scalarCount(range)
            let followsSpace = words.isEmpty || start > previousEnd.scalar
            // A piece of several characters stays whole, because they share its time and its confidence.
            let startsPiece = indices.first { scalars[$0].isSpoken }.map { starts[$0] != nil } ?? false
            let followsPiece = words.last?.time != nil || words.last?.confidence != nil
            if followsSpace || startsPiece && followsPiece { words.append(Word(followsSpace: followsSpace)) }
            for index in indices { words[words.count - 1].append(scalars[index], starting: starts[index]) }
            previousEnd = (range.upperBound, indices.upperBound)
        }
        for index in words.indices where words[index].confidence == nil { words[index].confidence = confidence }
        self.init(words: words)
    }

    /// Finds each piece in the text, in order, comparing only letters and digits. A piece that is not found nearby is
    /// skipped.
    ///
    /// - Returns: The pieces by the index at which they start.
    private static func locate(_ pieces: [Piece], in text: [Unicode.Scalar]) -> [Int: Piece] {
        let maxGap = 40
        let indices = text.indices.filter { text[$0].isSpoken }
        let letters = indices.map { text[$0].folded }
        var starts: [Int: Piece] = [:]
        var cursor = 0
        for piece in pieces {
            let wanted = piece.text.unicodeScalars.filter(\.isSpoken).map(\.folded)
            guard !wanted.isEmpty else { continue }
            let start = (cursor..<min(cursor + maxGap, letters.count)).first { start in
                // After a gap, only the start of a word counts: "a" is also inside many other words.
                let isCandidate =
                    start == cursor || indices[start] > indices[start - 1] + 1
                    || UnspacedScripts.isLetter(letters[start])
                return isCandidate && letters[start...].starts(with: wanted)
            }
            guard let start else { continue }
            starts[indices[start]] = piece
            cursor = start + wanted.count
        }
        return starts
    }
}

extension Transcript.Word {
    fileprivate mutating func append(_ scalar: Unicode.Scalar, starting piece: Transcript.Piece?) {
        scalars.append(scalar)
        time = time ?? piece?.time
        if let next = piece?.extent { extent = min((extent ?? next).lowerBound, next.lowerBound)...next.upperBound }
        if let lower = piece?.confidence { confidence = min(confidence ?? lower, lower) }
    }
}

extension Unicode.Scalar {
    fileprivate var isSpoken: Bool { properties.isAlphabetic || properties.numericType != nil }

    fileprivate var folded: Unicode.Scalar { properties.lowercaseMapping.unicodeScalars.first ?? self }
}
