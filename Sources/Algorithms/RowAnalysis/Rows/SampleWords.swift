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
        private var weights: ScatteredVector

        init(_ words: SampleWords) {
            vectors = words.vectors
            weights = ScatteredVector(dimension: vectors.dimension)
        }

        /// The sum of the similarities of `text` to each of `others`.
        mutating func similarity(of text: Int, to others: some Sequence<Int>) -> Double {
            weights.add(Int32(text), of: vectors)
            defer { weights.clear(Int32(text), of: vectors) }
            return Double(others.reduce(0) { $0 + weights.product(with: Int32($1), of: vectors) })
        }

        /// The same for several texts. The others are added up only once.
        mutating func similarities(of texts: [Int?], to others: [Int]) -> [Double?] {
            for other in others { weights.add(Int32(other), of: vectors) }
            defer { for other in others { weights.clear(Int32(other), of: vectors) } }
            return texts.map { $0.map { Double(weights.product(with: Int32($0), of: vectors)) } }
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
