package import TextSimilarity

extension PackedTexts {
    /// Returns twice the word pairs that two of the texts share, over the pairs of both.
    package func similarity(_ first: Int, _ second: Int) -> Double {
        let encoded = WordPairEncoder(learningFrom: []).encode([first, second], of: self)
        let shared = Set(encoded.codes[encoded.range(of: 0)]).intersection(encoded.codes[encoded.range(of: 1)])
        return 2 * Double(shared.count) / Double(encoded.codes.count)
    }
}
