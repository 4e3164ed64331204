import QuorumCore

extension Transcript {
    /// Takes an answer apart again.
    ///
    /// - Parameter text: The transcript in the answer, to which the offsets of its words refer.
    init(_ text: String, of answer: ModelAnswer) {
        let scalars = Array(text.unicodeScalars)
        let times = Dictionary(answer.times.map { ($0.range, $0) }) { first, _ in first }
        let confidences = Dictionary(answer.words.map { ($0.start..<$0.end, $0.confidence) }) { first, _ in first }
        let pieces = Set(times.keys).union(confidences.keys).sorted { $0.lowerBound < $1.lowerBound }.map { range in
            Piece(
                text: String(String.UnicodeScalarView(scalars[range.clamped(to: scalars.indices)])),
                time: times[range]?.seconds, confidence: confidences[range], extent: times[range]?.extent)
        }
        self.init(text, pieces: pieces)
    }

    /// The text, as `outcome` spells it.
    var scalars: [Unicode.Scalar] {
        words.enumerated().flatMap { ($1.followsSpace && $0 > 0 ? [" "] : []) + $1.scalars }
    }

    /// The range of each word in `scalars`.
    private var ranges: [Range<Int>] {
        var end = 0
        return words.enumerated().map { index, word in
            let start = end + (word.followsSpace && index > 0 ? 1 : 0)
            end = start + word.scalars.count
            return start..<end
        }
    }

    func words(overlapping range: Range<Int>) -> Transcript {
        Transcript(words: zip(words, ranges).filter { $1.overlaps(range) }.map(\.0))
    }

    func moved(by seconds: Double) -> Transcript {
        Transcript(
            words: words.map { word in
                var moved = word
                moved.time = word.time.map { $0 + seconds }
                moved.extent = word.extent.map { $0.lowerBound + seconds...$0.upperBound + seconds }
                return moved
            })
    }

    /// Returns the transcript with only the first occurrence of a repetition in `scalars`.
    func cutting(_ repetition: Repetition) -> Transcript {
        let surplus = repetition.occurrences[0].upperBound..<repetition.range.upperBound
        let phraseLength = repetition.occurrences[0].count
        let kept = zip(words, ranges).compactMap { word, range -> Word? in
            // A word that contains the loop, such as "four-four-four", loses only the repeats. Any other stays whole.
            guard range.clamped(to: surplus).count > phraseLength else {
                let firstLetter = word.scalars.firstIndex { SpokenLength.of($0) > 0 } ?? 0
                return surplus.contains(range.lowerBound + firstLetter) ? nil : word
            }
            var shortened = word
            shortened.scalars = zip(word.scalars, range).filter { !surplus.contains($1) }.map(\.0)
            return shortened.scalars.isEmpty ? nil : shortened
        }
        return Transcript(words: kept)
    }

    /// Returns the transcript with other words in place of those within a time, or nil if the others say no more.
    ///
    /// A word at either end of `others` is left out if the transcript already has it beside that time.
    /// A replaced word that belongs to a neighbouring sentence was merely misplaced, and moves to that sentence.
    func replacingWords(in time: ClosedRange<Double>, with others: Transcript) -> Transcript? {
        let first = words.firstIndex { $0.time.map { $0 >= time.lowerBound } ?? false } ?? words.count
        let next = words[first...].firstIndex { $0.time.map { $0 > time.upperBound } ?? false } ?? words.count
        var inserted = others.words[...]
        if inserted.first?.letters == words[..<first].last?.letters { inserted = inserted.dropFirst() }
        if inserted.last?.letters == words[next...].first?.letters { inserted = inserted.dropLast() }
        let heard = Set(others.words.map(\.letters))
        var (before, after) = (Array(words[..<first]), Array(words[next...]))
        if first < next, before.last?.endsSentence == false, words[first].endsSentence,
            !heard.contains(words[first].letters)
        {
            before.append(words[first].placed(at: words[first - 1].extent?.upperBound ?? time.lowerBound))
        }
        if first < next, !after.isEmpty, !words[next - 1].endsSentence, next == 1 || words[next - 2].endsSentence,
            !heard.contains(words[next - 1].letters)
        {
            after.insert(words[next - 1].placed(at: words[next].extent?.lowerBound ?? time.upperBound), at: 0)
        }
        var joined = before + inserted + after
        for index in [before.count, before.count + inserted.count] where index > 0 && index < joined.count {
            joined[index].followsSpace = WordBreaks.needsSpace(between: joined[index - 1].text, and: joined[index].text)
        }
        let result = Transcript(words: joined)
        return result.spokenLength > spokenLength ? result : nil
    }
}

extension Transcript.Word {
    fileprivate func placed(at seconds: Double) -> Transcript.Word {
        var word = self
        word.time = seconds
        word.extent = seconds...seconds
        return word
    }

    fileprivate var text: String { String(String.UnicodeScalarView(scalars)) }

    fileprivate var letters: String {
        String(String.UnicodeScalarView(scalars.filter { SpokenLength.of($0) > 0 })).lowercased()
    }
}
