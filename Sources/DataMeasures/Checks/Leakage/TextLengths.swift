internal import DatasetReader
internal import MapReduce
internal import Statistics
internal import TextSimilarity

/// The number of texts of each length in words.
struct TextLengths: Mergeable {
    /// All longer texts count as this long, which is more than any n-gram that is chosen by length.
    private static let maxLength = 1000

    private var counts = [Int](repeating: 0, count: maxLength + 1)
    private(set) var words: Int

    init(_ corpus: NGramCorpus) {
        for count in corpus.wordCounts where count >= 0 { counts[min(Int(count), Self.maxLength)] += 1 }
        words = corpus.words
    }

    mutating func merge(_ other: TextLengths) {
        counts.merge(other.counts)
        words += other.words
    }

    var texts: Int { counts.reduce(0, +) }

    func texts(shorterThan length: Int) -> Int { counts[..<length].reduce(0, +) }

    /// The 5th percentile, or 0 if there are no texts.
    var low: Double {
        guard texts > 0 else { return 0 }
        let ends = counts.reduce(into: [Int]()) { $0.append(($0.last ?? 0) + $1) }
        return Quantile.of(count: texts, 0.05) { rank in Double(ends.firstIndex { $0 > rank }!) }
    }
}
