internal import QuorumCore

/// Carries the times of a draft over to its corrected text.
struct WordTimer {
    /// Words of the text, and the words of the draft that stand for them.
    private struct Pair {
        var text: Range<Int>
        var draft: Range<Int>
        var isExact = false
    }

    /// The usual seconds for a unit of `SplitText.Word.length`.
    private static let usualPace = 0.06

    private let time: ClosedRange<Double>
    private let parts: [TimedText]
    private let pauses: [Range<Double>]
    private let text: SplitText
    private let draft: SplitText
    /// For each word of the draft. The words of a part share its time.
    private var slots: [(part: Int, time: ClosedRange<Double>)] = []
    private var pairs: [Pair] = []
    private var words: [TimedWords.Word] = []
    private var pace = Self.usualPace

    init(_ transcript: String, during time: ClosedRange<Double>, parts all: [TimedText], pauses: [Range<Double>]) {
        self.pauses = pauses
        self.time = time
        parts = all.filter { $0.end >= time.lowerBound && $0.start <= time.upperBound }
        var vocabulary = Vocabulary()
        let written = WordBreaks.words(in: transcript)
        let ranges = WordBreaks.ranges(in: transcript)
        let drafted = parts.map { WordBreaks.words(in: $0.text) }
        text = SplitText(words: written, vocabulary: &vocabulary)
        draft = SplitText(words: drafted.flatMap { $0 }, vocabulary: &vocabulary)
        words = written.indices.map {
            let followsSpace = $0 == 0 || ranges[$0 - 1].upperBound < ranges[$0].lowerBound
            return TimedWords.Word(written[$0], followsSpace: followsSpace, start: 0, end: 0)
        }
        for (index, part) in parts.enumerated() {
            let own = slots.count..<slots.count + drafted[index].count
            slots += draft.shares(of: part.start...part.end, among: own).map { (index, $0) }
        }
        if case let length = draft.length(of: slots.indices), length > 0 {
            pace = min(parts.reduce(0) { $0 + $1.end - $1.start } / Double(length), 2 * Self.usualPace)
        }
        var matcher = Matcher(text, draft, vocabulary: vocabulary)
        pair(matcher.matches())
    }

    /// The share of the words that the draft has too.
    var matchedShare: Double { share(of: pairs.filter(\.isExact)) }

    /// The share of the words for which the draft has times of their own.
    var measuredShare: Double { share(of: pairs.filter(isMeasured)) }

    mutating func timedWords() -> [TimedWords.Word] {
        for pair in pairs { place(pair) }
        var last = Pair(text: 0..<0, draft: 0..<0)
        for next in pairs + [Pair(text: words.count..<words.count, draft: slots.count..<slots.count)] {
            fill(
                Pair(
                    text: last.text.upperBound..<next.text.lowerBound,
                    draft: last.draft.upperBound..<next.draft.lowerBound))
            last = next
        }
        spreadOverCues()
        return joiningCharacters()
    }

    // MARK: Matching

    /// Groups the matches of tokens, so that each word of either side is in at most one pair.
    private mutating func pair(_ matches: [Match]) {
        let textWords = text.wordsOfTokens
        let draftWords = draft.wordsOfTokens
        for match in matches {
            let word = textWords[match.text]
            let drafted = draftWords[match.speech]
            guard let last = pairs.last, last.text.contains(word) || last.draft.contains(drafted) else {
                pairs.append(Pair(text: word..<word + 1, draft: drafted..<drafted + 1, isExact: match.isExact))
                continue
            }
            pairs[pairs.count - 1] = Pair(
                text: last.text.lowerBound..<word + 1, draft: last.draft.lowerBound..<drafted + 1,
                isExact: last.isExact && match.isExact)
        }
    }

    private func isMeasured(_ pair: Pair) -> Bool {
        pair.isExact && pair.text.count == 1 && pair.draft.allSatisfy { parts[slots[$0].part].kind == .word }
    }

    private func share(of pairs: [Pair]) -> Double {
        Double(pairs.reduce(0) { $0 + $1.text.count }) / Double(max(1, text.words.count { $0.length > 0 }))
    }

    // MARK: Placing

    /// Gives words the time of those that they replace, without the pauses between these.
    private mutating func place(_ pair: Pair) {
        let own = text.shares(of: 0...1, among: pair.text)
        let drafted = draft.shares(of: 0...1, among: pair.draft)
        var word = 0
        var slot = 0
        while word < own.count {
            // The words whose middle is in one slot share it, and a word takes all slots whose middle it covers.
            var wordEnd = word + 1
            var slotEnd = slot + 1
            if own.count != drafted.count {
                while wordEnd < own.count, own[wordEnd].middle < drafted[slot].upperBound { wordEnd += 1 }
                while slotEnd < drafted.count, drafted[slotEnd].middle < own[wordEnd - 1].upperBound { slotEnd += 1 }
                if slotEnd == drafted.count { wordEnd = own.count }
            }
            let first = slots[pair.draft.lowerBound + slot]
            let last = slots[pair.draft.lowerBound + slotEnd - 1]
            let range = pair.text.lowerBound + word..<pair.text.lowerBound + wordEnd
            spread(range, from: first.time.lowerBound, to: last.time.upperBound)
            for index in range {
                words[index].isEstimated = !isMeasured(pair)
                words[index].cue = parts[first.part].kind == .cue ? first.part : nil
            }
            word = wordEnd
            slot = slotEnd
        }
    }

    /// Places the words between two matches.
    private mutating func fill(_ gap: Pair) {
        guard !gap.text.isEmpty else { return }
        let isReplacement = text.length(of: gap.text) <= 2 * draft.length(of: gap.draft) + 8
        if gap.text.count <= gap.draft.count || isReplacement && !gap.draft.isEmpty { return place(gap) }
        let first = gap.text.lowerBound
        let end = gap.text.upperBound
        let before = first > 0 ? words[first - 1] : nil
        let after = end < words.count ? words[end] : nil
        let from = max(min(before?.end ?? time.lowerBound, after?.start ?? .infinity), before?.start ?? 0)
        let to = max(from, after?.start ?? time.upperBound)
        // In a long pause, words stay with the sentence or clause that they are part of.
        let boundary =
            before == nil
            ? first
            : after == nil
                ? end
                : (first...end).last(where: text.startsSentence)
                    ?? (first...end).last { words[$0 - 1].text.last?.isPunctuation == true } ?? first
        let head = first..<boundary
        let tail = boundary..<end
        let room = pauses.gaps(in: from...to).seconds / seconds(for: gap.text)
        if (0.5...2).contains(room) || pairs.isEmpty {
            spread(gap.text, from: from, to: to, avoiding: pauses)
        } else if to - from <= 2 * seconds(for: gap.text) {
            spread(gap.text, from: from, to: to)
        } else {
            spread(head, from: from, to: from + seconds(for: head))
            spread(tail, from: to - seconds(for: tail), to: to)
        }
        // A sentence that the captions lack is spoken between them, if there is room for it.
        if text.isWholeSentences(gap.text), to - from > seconds(for: gap.text) / 2 { return }
        for index in gap.text { words[index].cue = (head.contains(index) ? before : after)?.cue }
    }

    /// Divides the time of each caption among the words that it has now. Its own start and end stay.
    private mutating func spreadOverCues() {
        var first = 0
        while first < words.count {
            let cue = words[first].cue
            let run = words[first...].prefix { $0.cue == cue }.indices
            if let cue {
                spread(run, from: parts[cue].start, to: parts[cue].end, avoiding: pauses)
                words[first].start = parts[cue].start
                words[run.upperBound - 1].end = parts[cue].end
            }
            first = run.upperBound
        }
    }

    private mutating func spread(
        _ range: Range<Int>, from start: Double, to end: Double, avoiding pauses: [Range<Double>] = []
    ) {
        for (index, share) in zip(range, text.shares(of: start...max(start, end), among: range, avoiding: pauses)) {
            words[index].start = share.lowerBound
            words[index].end = share.upperBound
        }
    }

    private func seconds(for range: Range<Int>) -> Double { pace * Double(text.length(of: range)) }

    /// Joins the characters that were timed as one word. What has only a piece of a timed word is an estimate.
    private func joiningCharacters() -> [TimedWords.Word] {
        var partsOfWords = [ClosedRange<Int>?](repeating: nil, count: words.count)
        for pair in pairs where isMeasured(pair) {
            partsOfWords[pair.text.lowerBound] =
                slots[pair.draft.lowerBound].part...slots[pair.draft.upperBound - 1].part
        }
        var joined: [TimedWords.Word] = []
        for (index, var word) in words.enumerated() {
            if let own = partsOfWords[index] {
                if !word.followsSpace, partsOfWords[index - 1] == own, var earlier = joined.popLast() {
                    earlier.text = earlier.text + word.text
                    earlier.end = word.end
                    word = earlier
                }
                word.isEstimated = word.start != parts[own.lowerBound].start || word.end != parts[own.upperBound].end
            }
            joined.append(word)
        }
        return joined
    }
}

extension ClosedRange<Double> {
    fileprivate var middle: Double { (lowerBound + upperBound) / 2 }
}
