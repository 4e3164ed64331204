internal import SemanticSimilarity
package import TextSimilarity

/// The texts of a sample of rows, as TF-IDF vectors of their words and word pairs.
package struct SampleWords: Sendable {
    let vectors: SparseVectors

    package init(_ texts: PackedTexts, threads: Int) {
        vectors = SparseVectors(wordsAndPairsOf: texts, threads: threads)
    }

    /// Computes the cosine similarity of one text to several others. It keeps a buffer between calls.
    struct Comparer {
        private let vectors: SparseVectors
        private var weights: [Float]

        init(_ words: SampleWords) {
            vectors = words.vectors
            weights = Array(repeating: 0, count: vectors.dimension)
        }

        /// The sum of the similarities of `text` to each of `others`.
        mutating func similarity(of text: Int, to others: some Sequence<Int>) -> Double {
            let own = vectors.entries[vectors.range(of: Int32(text))]
            for entry in own { weights[Int(entry.index)] = entry.weight }
            var sum: Float = 0
            for other in others {
                for entry in vectors.entries[vectors.range(of: Int32(other))] {
                    sum += entry.weight * weights[Int(entry.index)]
                }
            }
            for entry in own { weights[Int(entry.index)] = 0 }
            return Double(sum)
        }
    }

    /// The mean similarity of two different texts among the given ones.
    package func cohesion(of texts: [Int]) -> Double {
        guard texts.count > 1 else { return 0 }
        var comparer = Comparer(self)
        let sum = texts.indices.reduce(0) { $0 + comparer.similarity(of: texts[$1], to: texts[..<$1]) }
        return 2 * sum / Double(texts.count * (texts.count - 1))
    }
}
