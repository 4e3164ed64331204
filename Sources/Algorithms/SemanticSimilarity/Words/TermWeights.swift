package import TextSimilarity

/// TF-IDF of words and pairs of adjacent words, with the vocabulary of some texts, for weighing any number of others.
package struct TermWeights: Sendable {
    private let numbers: [UInt64: Int32]
    private let rarities: [Float]

    /// Keeps the terms that occur in two texts or more, and of too many the most frequent.
    package init(of texts: PackedTexts, maxDimension: Int) {
        var frequencies: [UInt64: Int] = [:]
        for text in TextTerms.all(in: texts, withPairs: true, threads: 1) {
            for hash in Set(text.hashes) { frequencies[hash, default: 0] += 1 }
        }
        let kept = frequencies.filter { $0.value > 1 }.sorted { ($1.value, $0.key) < ($0.value, $1.key) }
            .prefix(maxDimension)
        numbers = Dictionary(uniqueKeysWithValues: zip(kept.map(\.key), 0...))
        rarities = kept.map { SparseVectors.rarity(ofTermIn: $0.value, of: texts.count) }
    }

    package var dimension: Int { rarities.count }

    /// A vector of length 1 for each text, or an empty one if it has none of the terms.
    package func vectors(of texts: PackedTexts) -> [[SparseVectors.Entry]] {
        TextTerms.all(in: texts, withPairs: true, threads: 1).map { text in
            SparseVectors.entries(of: text.hashes.compactMap { numbers[$0] }.sorted(), rarities: rarities)
        }
    }
}
