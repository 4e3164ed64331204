/// A passage in which a text says the same thing over and over, as a model does that is caught in a loop.
///
///     Repetition.isRunaway("No, no, no. Fold it, fold it again.")  // false
///     Repetition.isRunaway(String(repeating: "four-", count: 100))  // true
///
/// Only letters and digits are compared, without case, so the rule needs no spaces between words. People repeat
/// themselves too, in chants and songs. Only the audio or the true text can tell those from a loop.
package struct Repetition: Hashable, Sendable {
    /// In letters. Whisper's output for a window has room for three sentences of this length.
    private static let maxPhraseLength = 300
    private static let minOccurrences = 3
    /// The spoken length that the occurrences after the second must have together: about four seconds of speech.
    private static let minSurplus = 56
    /// The fewest letters that can have that length.
    private static let minSurplusLetters = minSurplus / SpokenLength.maxOfScalar

    /// The Unicode scalars of each complete occurrence of the phrase, in order and without gaps.
    package let occurrences: [Range<Int>]

    /// The Unicode scalars of all occurrences.
    package var range: Range<Int> { occurrences[0].lowerBound..<occurrences[occurrences.count - 1].upperBound }

    /// Returns whether a text has a repetition.
    package static func isRunaway(_ text: String) -> Bool { !all(in: Array(text.unicodeScalars)).isEmpty }

    /// Returns the repetitions of a text in order. Of two that overlap, the one with the shorter phrase is returned.
    ///
    /// - Complexity: O(*n*) for *n* scalars.
    package static func all(in text: [Unicode.Scalar]) -> [Repetition] {
        let offsets = text.indices.filter { SpokenLength.of(text[$0]) > 0 }
        let letters = offsets.map { folded(text[$0]) }
        var isTaken = [Bool](repeating: false, count: letters.count)
        var repetitions: [Repetition] = []
        for period in stride(from: 1, through: min(maxPhraseLength, letters.count / minOccurrences), by: 1) {
            for run in runs(in: letters, period: period) where !isTaken[run].contains(true) {
                let starts = stride(from: run.lowerBound, through: run.upperBound - period, by: period)
                let phraseLength = offsets[run.prefix(period)].reduce(0) { $0 + SpokenLength.of(text[$1]) }
                guard (run.count / period - 2) * phraseLength >= minSurplus else { continue }
                for index in run { isTaken[index] = true }
                let occurrences = starts.map {
                    offsets[$0]..<($0 + period < offsets.count ? offsets[$0 + period] : text.count)
                }
                repetitions.append(Repetition(occurrences: occurrences))
            }
        }
        return repetitions.sorted { $0.range.lowerBound < $1.range.lowerBound }
    }

    /// Returns the longest ranges in which the letters recur after `period` letters, leaving out the short ones.
    private static func runs(in letters: [UInt32], period: Int) -> [Range<Int>] {
        let minMatches = max((minOccurrences - 1) * period, minSurplusLetters)
        var runs: [Range<Int>] = []
        // A run that is long enough contains one of the probes.
        var probe = minMatches - 1
        while probe + period < letters.count {
            var (start, end) = (probe, probe)
            while end + period < letters.count, letters[end] == letters[end + period] { end += 1 }
            while end > probe, start > 0, letters[start - 1] == letters[start - 1 + period] { start -= 1 }
            if end - start >= minMatches { runs.append(start..<end + period) }
            probe = end + minMatches
        }
        return runs
    }

    private static func folded(_ scalar: Unicode.Scalar) -> UInt32 {
        // Digits already have the bit that makes an ASCII letter lowercase.
        scalar.isASCII ? scalar.value | 0x20 : (scalar.properties.lowercaseMapping.unicodeScalars.first ?? scalar).value
    }
}
