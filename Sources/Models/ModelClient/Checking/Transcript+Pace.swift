import QuorumCore
import TextAlignment

extension Transcript.Word {
    /// The time that a slow speaker adds to each word, and to each character of a script without spaces.
    private static let slowSeconds = (word: 0.35, character: 0.15, letter: 0.12)

    /// The longest that the word takes to say, which is about three times the usual time.
    var longestSeconds: Double {
        (followsSpace ? Self.slowSeconds.word : Self.slowSeconds.character)
            + Self.slowSeconds.letter * Double(SpokenLength.of(scalars))
    }

    var endsSentence: Bool {
        scalars.reversed().prefix { SpokenLength.of($0) == 0 }.contains(where: \.properties.isSentenceTerminal)
    }
}

extension Transcript {
    /// A word may have this much more speech than `longestSeconds` before its time counts as wrong.
    private static let toleratedStretch = 0.5

    var spokenLength: Int { words.reduce(0) { $0 + SpokenLength.of($1.scalars) } }

    /// From the start of the first word to the end of the last, or nil without word times.
    var time: ClosedRange<Double>? {
        let extents = words.compactMap(\.extent)
        guard let start = extents.map(\.lowerBound).min(), let end = extents.map(\.upperBound).max() else { return nil }
        return start...end
    }

    /// Returns each word that has a time, together with the words without one that follow it.
    ///
    /// Words without a time may last until the next time that is known.
    func timedGroups(within bounds: ClosedRange<Double>) -> [(time: ClosedRange<Double>, words: ArraySlice<Word>)] {
        let starts = words.indices.filter { $0 == 0 || words[$0].extent != nil }
        return zip(starts, starts.dropFirst() + [words.count]).map { first, next in
            let start = words[first].extent?.lowerBound ?? bounds.lowerBound
            let nextStart = words[next...].first?.extent?.lowerBound ?? bounds.upperBound
            let hasUntimedWords = words[first..<next].contains { $0.extent == nil && SpokenLength.of($0.scalars) > 0 }
            let end = hasUntimedWords ? nextStart : words[first].extent?.upperBound ?? start
            return ((start...max(start, end)).clamped(to: bounds), words[first..<next])
        }
    }

    /// Shortens the words that a model has stretched across a pause, over speech that it did not transcribe.
    ///
    /// The first word of a sentence keeps the end of its time, and any other word keeps the start.
    func shorteningStretchedWords(on speech: [Range<Double>]) -> Transcript {
        var shortened = words
        for (index, word) in words.enumerated() {
            guard let parts = word.extent.map(speech.parts), let first = parts.first, let last = parts.last,
                parts.count > 1, parts.seconds > word.longestSeconds + Self.toleratedStretch
            else { continue }
            let startsSentence = !word.endsSentence && (index == 0 || words[index - 1].endsSentence)
            let extent =
                startsSentence
                ? max(last.lowerBound, last.upperBound - word.longestSeconds)...last.upperBound
                : first.lowerBound...min(first.upperBound, first.lowerBound + word.longestSeconds)
            shortened[index].extent = extent
            shortened[index].time = (extent.lowerBound + extent.upperBound) / 2
        }
        return Transcript(words: shortened)
    }
}
