internal import DatasetReader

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
    /// The number of those rows in which most words are inside one.
    private(set) var coveredRows = 0
    /// The number of those rows that are nearly all covered, or by more words than a common phrase has.
    private(set) var tellingRows = 0
    /// The number of words inside shared short n-grams.
    private(set) var covered = 0
    /// The number of rows that share a long span.
    private(set) var spanRows = 0
    private(set) var longestSpan = 0
    private(set) var examples: Smallest<Example>

    /// - Parameter copies: The number of rows with a text, and the ordinals of the first `limit` of them.
    init(
        short: [SharedPassages.Hit], long: [SharedPassages.Hit], limit: Int,
        copies: (_ text: Int) -> (count: Int, ordinals: [Int])
    ) {
        examples = Smallest(limit: limit)
        let hasSpan = Set(long.map(\.row))
        for hit in short {
            let (count, ordinals) = copies(Int(hit.row))
            rows += count
            if hit.covered * 2 > hit.words { coveredRows += count }
            if hit.covered * 10 >= hit.words * 9 || hit.covered >= NGramOverlap.lengths.upperBound {
                tellingRows += count
            }
            covered += count * hit.covered
            if !hasSpan.contains(hit.row) { addExamples(hit, span: 0, ordinals) }
        }
        for hit in long {
            let (count, ordinals) = copies(Int(hit.row))
            spanRows += count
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
        tellingRows += other.tellingRows
        covered += other.covered
        spanRows += other.spanRows
        longestSpan = max(longestSpan, other.longestSpan)
        examples.merge(other.examples)
    }
}
