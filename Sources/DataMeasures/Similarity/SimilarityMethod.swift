internal import QuorumCore
internal import TextSimilarity

/// Describes the near-duplicate search for a report.
enum SimilarityMethod {
    /// The minimum Jaccard similarity and containment. These are only reported and do not configure the search.
    static let threshold = 0.8
    static let containment = 0.9

    /// The caveat of a search that did not verify every pair.
    static let incompleteCount: Message =
        "the count is incomplete, because too many texts are alike to compare all pairs"
    /// The same as a suffix of a summary.
    static let incomplete = "; " + incompleteCount.text

    static func reported(hasOversizedBuckets: Bool) -> ReportValue {
        [
            "threshold": .number(threshold), "containment_threshold": .number(containment),
            "shingles": .text(
                "\(Shingles.wordsPerShingle) words; \(Shingles.charactersPerShingle) characters for texts with "
                    + "fewer than \(Shingles.characterShingleLimit) words, "
                    + "\(Shingles.unspacedCharactersPerShingle) in scripts without spaces between words"),
            "words": .text(WordHasher.definition), "permutations": .integer(Sketcher.permutations),
            "bands": .integer(Sketcher.bands), "rows_each": .integer(Sketcher.rowsPerBand),
            "miss_probability": .object(
                [0.8, 0.85, 0.9, 0.95].map {
                    .init(name: "\($0)", value: .number(Sketcher.missProbability($0)))
                }),
            "passage_window": .integer(Winnowing.window),
            "most_texts_a_passage": .integer(PassageIndex.maxTexts),
            "all_pairs_verified": .bool(!hasOversizedBuckets),
        ]
    }
}
