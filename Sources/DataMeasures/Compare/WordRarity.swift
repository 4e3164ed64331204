internal import CoreAlgorithms
internal import DatasetReader
internal import Foundation
internal import TextSimilarity

/// Tells texts that two people could write independently from those that can only be copies.
///
/// A text's *surprisal* is the sum of -log₂ of its words' shares of all words. A text is common if that is below both
/// the bits that chance needs to hit a training row, with a margin, and most of the dataset's texts.
struct WordRarity: Codable {
    /// Words are not independent, so a sentence is far likelier than its words' shares suggest.
    private static let marginBits = 30.0
    private static let maxShareOfMedian = 0.6
    private static let maxTexts = 2000
    private static let maxWords = 3000

    private var known = KeyNumbers()
    /// For each known word.
    private let bits: [Double]
    private let unknownBits: Double
    private var limit = 0.0

    init(_ sample: ModelSample, columns: [String]) {
        let corpora = columns.map { name in
            NGramCorpus(
                sample.packed(sample.texts(name, maxBytes: 1000, in: sample.training.prefix(Self.maxTexts))),
                threads: 1)
        }
        let texts = (0..<min(Self.maxTexts, sample.training.count)).map { row in corpora.flatMap { $0.words(of: row) } }
        var counts: [UInt64: Int] = [:]
        for word in texts.joined() { counts[word, default: 0] += 1 }
        let total = Double(counts.values.reduce(1, +))
        let frequent = counts.filter { $0.value > 1 }.sorted { ($0.value, $0.key) > ($1.value, $1.key) }.prefix(
            Self.maxWords)
        for word in frequent { known.insert(word.key) }
        bits = frequent.map { log2(total / Double($0.value)) }
        unknownBits = max(16, log2(total))
        guard !texts.isEmpty else { return }
        let median = texts.map(surprisal).sorted()[texts.count / 2]
        let trainingRows = Double(sample.available[sample.data.trainingSplit])
        limit = min(log2(trainingRows) + Self.marginBits, Self.maxShareOfMedian * median)
    }

    func isCommon(_ words: [UInt64]) -> Bool { !words.isEmpty && surprisal(of: words) < limit }

    private func surprisal(of words: [UInt64]) -> Double {
        words.reduce(0) { $0 + (known[$1].map { bits[$0] } ?? unknownBits) }
    }
}
