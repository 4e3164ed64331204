/// Divides untimed words among the intervals of speech in which they are said.
///
/// It finds the division in which the pace is most even and the pauses best agree with the punctuation. Costs are
/// negative log-likelihoods.
struct PhraseDivider {
    struct Word {
        /// Proportional to the time that it takes to say.
        let length: Int
        let ending: WordEnding
    }

    /// The cheapest way to fill the intervals so far with the words before `end`.
    private struct Step {
        let end: Int
        let cost: Double
        /// The index of the step before it.
        let previous: Int
    }

    private static let beamWidth = 48
    /// The seconds by which speakers draw out the last syllable before a pause.
    private static let finalLengthening = 0.12

    private let words: [Word]
    private let intervals: [Range<Double>]
    /// The expected seconds of all words before each index.
    private var elapsed = [0.0]

    /// - Precondition: There is at least one interval.
    init(_ words: [Word], among intervals: [Range<Double>]) {
        self.words = words
        self.intervals = intervals
        let seconds = max(intervals.seconds / 2, intervals.seconds - Self.finalLengthening * Double(intervals.count))
        let pace = seconds / Double(max(1, words.reduce(0) { $0 + $1.length }))
        for (index, word) in words.enumerated() { elapsed.append(elapsed[index] + pace * Double(word.length)) }
    }

    /// The words of each interval. One that holds a cough or a hesitation has none.
    ///
    /// - Complexity: O(*n*) for *n* words and intervals.
    var phrases: [Range<Int>] {
        var beams = [[Step(end: 0, cost: 0, previous: 0)]]
        var remainingSeconds = intervals.seconds
        for index in intervals.indices {
            remainingSeconds -= intervals[index].seconds
            let lengthening = Self.finalLengthening * Double(intervals.count - index - 1)
            func rank(_ step: Step) -> (Double, Int) {
                let expected = elapsed[words.count] - elapsed[step.end] + lengthening
                return (step.cost + Self.cost(ofTaking: remainingSeconds, expected: expected), step.end)
            }
            let candidates = steps(filling: index, after: beams[index]).sorted { rank($0) < rank($1) }
            beams.append(Array(candidates.prefix(Self.beamWidth)))
        }
        var step = beams[intervals.count][0]
        var phrases: [Range<Int>] = []
        for beam in beams.dropLast().reversed() {
            phrases.append(beam[step.previous].end..<step.end)
            step = beam[step.previous]
        }
        return phrases.reversed()
    }

    private func steps(filling index: Int, after beam: [Step]) -> [Step] {
        let seconds = intervals[index].seconds
        let isLast = index == intervals.count - 1
        let pause = isLast ? 0 : intervals[index + 1].lowerBound - intervals[index].upperBound
        var best: [Int: Step] = [:]
        for (previous, step) in beam.enumerated() {
            var ignoredPunctuation = 0.0
            for end in step.end...words.count {
                if end > step.end + 1 { ignoredPunctuation += Self.cost(ofNotPausingAt: words[end - 2].ending) }
                if isLast, end < words.count { continue }
                let expected = elapsed[end] - elapsed[step.end] + Self.finalLengthening
                var cost = step.cost + ignoredPunctuation
                cost += end > step.end ? Self.cost(ofTaking: seconds, expected: expected) : Self.cost(ofNoise: seconds)
                if end > 0, end < words.count { cost += Self.cost(ofPausing: pause, at: words[end - 1].ending) }
                if cost < best[end]?.cost ?? .infinity { best[end] = Step(end: end, cost: cost, previous: previous) }
                if expected > 3 * seconds + 1 { break }
            }
        }
        return Array(best.values)
    }

    /// The variance has a part for each word, and a part for the pace of the whole phrase.
    private static func cost(ofTaking seconds: Double, expected: Double) -> Double {
        let mean = (seconds + expected) / 2
        let variance: Double = 0.01 + 0.04 * mean + 0.008 * mean * mean
        return (seconds - expected) * (seconds - expected) / (2 * variance)
    }

    private static func cost(ofNoise seconds: Double) -> Double { 1 + 10 * seconds }

    private static func cost(ofPausing seconds: Double, at ending: WordEnding) -> Double {
        switch ending {
        case .sentence: 8 * max(0, 0.3 - seconds)
        case .clause: 1.5 * min(seconds, 1)
        case .plain: 0.5 + 6 * min(seconds, 1)
        }
    }

    private static func cost(ofNotPausingAt ending: WordEnding) -> Double {
        switch ending {
        case .sentence: 3
        case .clause: 0.7
        case .plain: 0
        }
    }
}
