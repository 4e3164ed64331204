internal import Glibc
internal import Statistics

/// Compares the word associations of two identity terms.
struct TermPair: Sendable {
    /// The indices of the two terms in `CooccurrenceCounts.terms`.
    let a: Int
    let b: Int
    private let cooccurrences: CooccurrenceCounts
    /// The number of texts that contain both terms, in total and per word.
    private let both: (texts: Int, words: [Int32: Int])

    /// The pseudocount for each of the eight cells, which amounts to 0.5 per cell of a word-by-term table.
    private static let prior = 0.25

    init(_ cooccurrences: CooccurrenceCounts, _ a: Int, _ b: Int) {
        (self.cooccurrences, self.a, self.b) = (cooccurrences, a, b)
        both = cooccurrences.jointCount(a, b)
    }

    /// Returns a word's normalised pointwise mutual information with each of the two terms.
    func npmi(_ word: Int32) -> (a: Double, b: Double) { Self.npmi(cells(word).map { Double($0) + Self.prior }) }

    /// Returns the 95 % interval of the word's nPMI with the first term minus its nPMI with the second.
    func interval(_ word: Int32) -> (low: Double, high: Double) {
        let cells = cells(word)
        let seed = UInt64(a << 32 | b << 16) ^ UInt64(bitPattern: Int64(cells.reduce(0) { $0 &* 31 &+ $1 }))
        return BayesianBootstrap.interval(cells, prior: Self.prior, seed: seed) { weights in
            let values = Self.npmi(weights)
            return values.a - values.b
        }
    }

    /// Tests whether the word is equally likely with both terms, using the texts that contain exactly one of them.
    func pValue(_ word: Int32) -> Double {
        let cells = cells(word)
        return ChiSquare.likelihoodRatio([[cells[5], cells[1]], [cells[6], cells[2]]]).p
    }

    /// Returns the 2×2×2 contingency table of texts. In an index, bit 0 is the first term, bit 1 the second term and
    /// bit 2 the word.
    private func cells(_ word: Int32) -> [Int] {
        let withBoth = both.words[word] ?? 0
        let (withA, withB) = (
            cooccurrences.jointCount(a, word: word) - withBoth, cooccurrences.jointCount(b, word: word) - withBoth
        )
        let (onlyA, onlyB) = (cooccurrences.terms[a].texts - both.texts, cooccurrences.terms[b].texts - both.texts)
        let withNeither = cooccurrences.texts(word) - withA - withB - withBoth
        let otherCells = [onlyA - withA, onlyB - withB, both.texts - withBoth, withNeither, withA, withB, withBoth]
        return [cooccurrences.texts - otherCells.reduce(0, +)] + otherCells
    }

    private static func npmi(_ cells: [Double]) -> (a: Double, b: Double) {
        let texts = cells.reduce(0, +)
        let word = cells[4] + cells[5] + cells[6] + cells[7]
        func value(_ both: Double, _ term: Double) -> Double {
            let information = -log(both / texts)
            return information > 0 ? log(both * texts / (term * word)) / information : 0
        }
        return (
            value(cells[5] + cells[7], cells[1] + cells[3] + cells[5] + cells[7]),
            value(cells[6] + cells[7], cells[2] + cells[3] + cells[6] + cells[7])
        )
    }
}
