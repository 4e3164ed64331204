package import QuorumCore

/// A transcript's words, with the times that an earlier form of it had.
///
///     // The draft is "the fairy leaves".
///     let timed = TimedWords("The ferry leaves.", during: 4...6, timings: [draft], activity: nil)
///     timed.words.map(\.isEstimated)  // [false, true, false]
///
/// Unlike `AlignedText`, this takes the text for what was said: every word gets a time, and none is added.
package struct TimedWords: Sendable {
    package struct Word: Sendable {
        /// With its punctuation.
        package var text: String
        package private(set) var followsSpace: Bool
        package var start: Double
        package var end: Double
        /// False if a file or a model gave these times for this word.
        package var isEstimated = true
        /// Equal for the words of one caption, if only that has times.
        package var cue: Int?

        package init(_ text: String, followsSpace: Bool = true, start: Double, end: Double) {
            self.text = text
            self.followsSpace = followsSpace
            self.start = start
            self.end = end
        }

        /// The first word of a text, as it goes on from the last word of another.
        package func following(_ last: Word) -> Word {
            var word = self
            word.followsSpace = WordBreaks.needsSpace(between: last.text, and: text)
            return word
        }
    }

    /// The share of the words that a timing must have to count as one of the whole text.
    private static let minCoverage = 0.5

    /// In the order of the text. In scripts without spaces, a word is what was timed as one, or else a character.
    package let words: [Word]
    /// False if no timing has anything in common with the text, so that the words merely share the whole time.
    package let isAnchored: Bool
    /// Whether most words have times of their own.
    package let hasWordTimes: Bool

    /// Uses the timing that fits best: word times before captions, then a file before a model, then the one with more
    /// of the words, and then the later one.
    ///
    /// - Parameter activity: Keeps estimated times and those of models out of the pauses. A file's times stay.
    /// - Complexity: O(*n* log *n*) for each timing of *n* words.
    package init(_ text: String, during time: ClosedRange<Double>, timings: [Timing], activity: SpeechActivity?) {
        let pauses = activity?.pauses(around: text) ?? []
        let fits = timings.reversed().map { timing in
            let isOfFile = timing.origin == .file
            let parts = isOfFile ? timing.parts : activity?.placing(timing.parts) ?? timing.parts
            return (timer: WordTimer(text, during: time, parts: parts, pauses: pauses), isOfFile: isOfFile)
        }
        func rank(_ fit: (timer: WordTimer, isOfFile: Bool)) -> (Int, Double) {
            let level = fit.timer.measuredShare < Self.minCoverage ? 0 : fit.isOfFile ? 2 : 1
            return (level, fit.timer.matchedShare)
        }
        let best = fits.filter { $0.timer.matchedShare > 0 }.max { rank($0) < rank($1) }?.timer
        var timer = best ?? WordTimer(text, during: time, parts: [], pauses: pauses)
        words = timer.timedWords()
        isAnchored = best != nil
        hasWordTimes = timer.measuredShare >= Self.minCoverage
    }

    /// Estimates the times of words without dividing them further. If no pause is known, they are evenly spaced.
    package static func estimating(_ words: [String], during time: ClosedRange<Double>, activity: SpeechActivity?)
        -> [Word]
    {
        guard let pauses = activity?.pauses(around: words.joined(separator: " ")), !pauses.isEmpty else {
            func start(of index: Int) -> Double {
                time.lowerBound + (time.upperBound - time.lowerBound) * Double(index) / Double(words.count)
            }
            return words.enumerated().map { Word($1, start: start(of: $0), end: start(of: $0 + 1)) }
        }
        var vocabulary = Vocabulary()
        let times = SplitText(words: words, vocabulary: &vocabulary).shares(
            of: time, among: words.indices, avoiding: pauses)
        return zip(words, times).map { Word($0, start: $1.lowerBound, end: $1.upperBound) }
    }
}
