internal import DatasetReader
internal import MapReduce
internal import TextSimilarity

/// The texts of one table that share passages with another.
struct NGramHits: Mergeable {
    /// A text to show. Those with the longest spans come first, followed by those with the highest coverage.
    struct Example: Comparable, Codable {
        let ordinal: Int
        /// The ordinal of a matching text in the other table.
        let twin: Int
        /// The length of the longest shared span; 0 if the text shares only short n-grams.
        let span: Int
        let covered: Int
        let words: Int

        private var coverage: Double { Double(covered) / Double(words) }

        static func < (a: Example, b: Example) -> Bool {
            (b.span, b.coverage, a.ordinal) < (a.span, a.coverage, b.ordinal)
        }
    }

    /// The number of rows that share a short n-gram.
    private(set) var rows = 0
    /// The number of those rows that share more words than a common phrase has.
    private(set) var passageRows = 0
    /// The number of further rows that are short, and nearly all one shared phrase.
    private(set) var phraseRows = 0
    /// The number of rows of both kinds in which most words are shared.
    private(set) var coveredRows = 0
    /// The number of words inside shared short n-grams.
    private(set) var covered = 0
    /// The number of rows that share a long span.
    private(set) var spanRows = 0
    /// The number of those rows whose span is as long in a script without spaces, where it takes twice the letters.
    private(set) var fullSpanRows = 0
    private(set) var longestSpan = 0
    private(set) var examples: Smallest<Example>

    var tellingRows: Int { passageRows + phraseRows }

    /// - Parameter copies: The number of rows with a text, and the ordinals of the first `limit` of them.
    init(
        short: [SharedPassages.Hit], long: [SharedPassages.Hit], limit: Int,
        copies: (_ text: Int) -> (count: Int, ordinals: [Int])
    ) {
        examples = Smallest(limit: limit)
        let hasSpan = Set(long.map(\.row))
        let unspaced = Set(short.filter(\.isUnspaced).map(\.row))
        for hit in short {
            let (count, ordinals) = copies(Int(hit.row))
            rows += count
            // Two letters of a script without spaces say about as much as a word.
            let passage = NGramOverlap.lengths.upperBound * (hit.isUnspaced ? 2 : 1)
            // A sentence in a text that otherwise differs is a stock phrase of the domain.
            let isMuchOfText = hit.covered * 3 > hit.words && (hit.longest >= passage || hit.covered >= 2 * passage)
            let isPassage = isMuchOfText || hit.longest >= 2 * passage
            let isPhrase = !isPassage && hit.longest * 10 >= hit.words * 9
            if isPassage { passageRows += count }
            if isPhrase { phraseRows += count }
            if isPassage || isPhrase, hit.covered * 2 > hit.words { coveredRows += count }
            covered += count * hit.covered
            if !hasSpan.contains(hit.row) { addExamples(hit, span: 0, ordinals) }
        }
        for hit in long {
            let (count, ordinals) = copies(Int(hit.row))
            spanRows += count
            if !unspaced.contains(hit.row) || hit.longest >= 2 * NGramOverlap.longSpan { fullSpanRows += count }
            longestSpan = max(longestSpan, hit.longest)
            addExamples(hit, span: hit.longest, ordinals)
        }
    }

    private mutating func addExamples(_ hit: SharedPassages.Hit, span: Int, _ ordinals: [Int]) {
        for ordinal in ordinals {
            examples.insert(
                Example(ordinal: ordinal, twin: hit.matchingRow, span: span, covered: hit.covered, words: hit.words))
        }
    }

    mutating func merge(_ other: NGramHits) {
        rows += other.rows
        coveredRows += other.coveredRows
        passageRows += other.passageRows
        phraseRows += other.phraseRows
        covered += other.covered
        spanRows += other.spanRows
        fullSpanRows += other.fullSpanRows
        longestSpan = max(longestSpan, other.longestSpan)
        examples.merge(other.examples)
    }
}
