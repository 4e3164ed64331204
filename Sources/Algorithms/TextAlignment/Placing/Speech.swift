internal import QuorumCore

/// A recogniser's words, with a time for each.
struct Speech {
    /// A loop repeats a phrase of at most this many tokens.
    private static let maxLoopPeriod = 32

    let text: SplitText
    /// The middle of each word. The words of a segment are spread over it by their lengths.
    private(set) var times: [Double] = []
    /// How long the speaker takes for a unit of `SplitText.Word.length`.
    private(set) var pace = 0.0
    private let segments: [TimedText]
    /// For each word, the segment that it is from.
    private var segmentOfWord: [(index: Int, length: Int, wordCount: Int)] = []
    /// By token.
    private let isLooped: [Bool]

    init(_ heard: [TimedText], vocabulary: inout Vocabulary) {
        var (joined, previous, ends) = ("", "", [Int]())
        for segment in heard {
            if WordBreaks.needsSpace(between: previous, and: segment.text) { joined += " " }
            if !segment.text.isEmpty { previous = segment.text }
            joined += segment.text
            ends.append(joined.utf8.count)
        }
        segments = heard
        text = SplitText(joined, vocabulary: &vocabulary)
        isLooped = Self.loops(in: text.tokens)
        for (index, segment) in heard.enumerated() {
            let words = text.words[times.count...].prefix { $0.range.lowerBound < ends[index] }
            let length = text.length(of: words.indices)
            var position = 0
            for word in words {
                let share = (Double(position) + Double(word.length) / 2) / Double(length)
                times.append(segment.start + share * (segment.end - segment.start))
                segmentOfWord.append((index, length, words.count))
                position += word.length
            }
        }
        pace = medianPace()
    }

    var tokenCountWithoutLoops: Int { isLooped.count { !$0 } }

    func isInLoop(_ word: Int) -> Bool { isLooped[text.words[word].tokens.lowerBound] }

    /// The seconds between two words, in which words that the recogniser has missed may be spoken.
    func seconds(between first: Int, and second: Int) -> Double {
        let own = pace * Double(text.words[first].length + text.words[second].length) / 2
        let isOneSegment = segmentOfWord[first].index == segmentOfWord[second].index
        return times[second] - times[first] - own + spareSeconds(around: first)
            + (isOneSegment ? 0 : spareSeconds(around: second))
    }

    /// Spreading a segment's words over it hides where it has room for more.
    private func spareSeconds(around word: Int) -> Double {
        let (index, length, wordCount) = segmentOfWord[word]
        return wordCount > 1 ? max(0, segments[index].end - segments[index].start - pace * Double(length)) : 0
    }

    /// The median over short stretches, which long pauses and loops do not distort.
    private func medianPace() -> Double {
        let step = min(8, times.count - 1)
        guard step > 0 else { return 0 }
        let paces = stride(from: 0, to: times.count - step, by: step).map {
            (times[$0 + step] - times[$0]) / Double(text.length(of: $0..<$0 + step))
        }
        return max(0, paces.sorted()[paces.count / 2])
    }

    /// Finds phrases that follow themselves more often than a reader who starts again would say them.
    private static func loops(in tokens: [Token]) -> [Bool] {
        var isLooped = [Bool](repeating: false, count: tokens.count)
        for period in 1...maxLoopPeriod {
            let minRepeated = max(3 * period, 7)
            var repeated = 0
            for index in tokens.indices.dropFirst(period) {
                repeated = tokens[index] == tokens[index - period] ? repeated + 1 : 0
                if repeated > minRepeated { isLooped[index] = true }
                guard repeated == minRepeated else { continue }
                for earlier in (index + 1 - repeated - period)...index { isLooped[earlier] = true }
            }
        }
        return isLooped
    }
}
