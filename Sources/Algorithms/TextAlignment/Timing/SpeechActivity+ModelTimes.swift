package import QuorumCore

extension SpeechActivity {
    /// No word has a pause this long within it.
    private static let minPause = 0.2
    /// A word may reach this far into a pause, because its soft edges are hard to detect.
    private static let tolerance = 0.1
    /// A model misplaces a few words at the edge of a pause. More words are speech that the chunker missed.
    private static let maxMisplacedWords = 3
    /// The most time that a moved word gets.
    private static let wordSeconds = 0.3

    /// Moves a model's words out of the pauses. Whisper divides all of the audio among its words, silence included.
    ///
    /// - Returns: The same words in the same order. Those that lie on speech keep their times.
    package func placing(_ given: [TimedText]) -> [TimedText] {
        let pauses = pauses(around: given.map(\.text).joined(separator: " ")).filter { $0.seconds >= Self.minPause }
        var words = given.map { Self.trimmed($0, by: pauses) }
        for (index, pause) in pauses.enumerated() {
            func isInside(_ word: TimedText) -> Bool {
                word.kind != .cue && pause.contains(word.middle) && [pause].gaps(in: word.start...word.end).isEmpty
            }
            guard let first = words.firstIndex(where: isInside) else { continue }
            let run = words[first...].prefix(while: isInside).indices
            guard !isMissedSpeech(run, of: words) else { continue }
            let earliest = index > 0 ? pauses[index - 1].upperBound : bounds.lowerBound
            let latest = index + 1 < pauses.count ? pauses[index + 1].lowerBound : bounds.upperBound
            let split = firstWord(after: pause, among: run, of: words)
            Self.move(run.lowerBound..<split, of: &words, toEndOf: earliest...pause.lowerBound)
            Self.move(split..<run.upperBound, of: &words, toStartOf: pause.upperBound...latest)
        }
        return words
    }

    /// Narrows a word to its longest stretch of speech.
    private static func trimmed(_ word: TimedText, by pauses: [Range<Double>]) -> TimedText {
        guard word.kind != .cue,
            let longest = pauses.gaps(in: word.start...word.end).max(by: { $0.seconds < $1.seconds })
        else { return word }
        return word.timed(
            from: longest.lowerBound - word.start > tolerance ? longest.lowerBound : word.start,
            to: word.end - longest.upperBound > tolerance ? longest.upperBound : word.end)
    }

    /// Whether words in a pause are a whole utterance, during which something can be heard.
    private func isMissedSpeech(_ run: Range<Int>, of words: [TimedText]) -> Bool {
        let isSentence = [run.lowerBound, run.upperBound].allSatisfy {
            $0 == 0 || WordEnding(words[$0 - 1].text) == .sentence
        }
        return (isSentence || run.count > Self.maxMisplacedWords)
            && words[run].contains { !silences.gaps(in: $0.start...$0.end).isEmpty }
    }

    /// Words stay with their sentence or clause, and otherwise go to the nearer side of the pause.
    private func firstWord(after pause: Range<Double>, among run: Range<Int>, of words: [TimedText]) -> Int {
        if pause.upperBound >= bounds.upperBound { return run.upperBound }
        if pause.lowerBound <= bounds.lowerBound || run.lowerBound == 0 { return run.lowerBound }
        for ending in [WordEnding.sentence, .clause] {
            let split = (run.lowerBound...run.upperBound).first { WordEnding(words[$0 - 1].text) == ending }
            if let split { return split }
        }
        return run.first { words[$0].middle - pause.lowerBound > pause.seconds / 2 } ?? run.upperBound
    }

    /// The words may take up to half of the time of the word before them.
    private static func move(_ run: Range<Int>, of words: inout [TimedText], toEndOf speech: ClosedRange<Double>) {
        guard !run.isEmpty else { return }
        var start = max(speech.lowerBound, speech.upperBound - wordSeconds * Double(run.count))
        if let previous = words[..<run.lowerBound].last, previous.end > start {
            start = max(start, previous.middle)
            words[run.lowerBound - 1] = previous.timed(from: previous.start, to: start)
        }
        spread(run, of: &words, from: start, to: max(start, speech.upperBound))
    }

    /// The words may take up to half of the time of the word after them.
    private static func move(_ run: Range<Int>, of words: inout [TimedText], toStartOf speech: ClosedRange<Double>) {
        guard !run.isEmpty else { return }
        var end = min(speech.upperBound, speech.lowerBound + wordSeconds * Double(run.count))
        if let next = words[run.upperBound...].first, next.start < end {
            end = min(end, next.middle)
            words[run.upperBound] = next.timed(from: end, to: next.end)
        }
        spread(run, of: &words, from: min(end, speech.lowerBound), to: end)
    }

    private static func spread(_ run: Range<Int>, of words: inout [TimedText], from start: Double, to end: Double) {
        func time(_ index: Int) -> Double { start + (end - start) * Double(index - run.lowerBound) / Double(run.count) }
        for index in run { words[index] = words[index].timed(from: time(index), to: time(index + 1)) }
    }
}

extension TimedText {
    fileprivate func timed(from start: Double, to end: Double) -> TimedText {
        TimedText(text, start: start, end: end, kind: kind)
    }
}
