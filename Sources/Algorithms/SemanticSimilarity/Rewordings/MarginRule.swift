/// Says whether a neighbour stands out enough to be a rewording. `docs/reference/checks/paraphrases.md` has the measurements.
///
/// Similarity alone cannot tell: in a dataset of intents, half of the texts have a close neighbour. They have many,
/// though, whereas a reworded text has one or a few that are much closer than the rest.
struct MarginRule {
    /// A limit that changes linearly between two numbers of words.
    struct Limit {
        let short: (words: Float, value: Float)
        let long: (words: Float, value: Float)

        func callAsFunction(_ words: Float) -> Float {
            let share = min(max((words - short.words) / (long.words - short.words), 0), 1)
            return short.value + share * (long.value - short.value)
        }
    }

    /// The nearer half of the neighbours can be rewordings. The other half shows what is usual.
    static let neighbourCount = 8
    /// About the highest mean similarity that the models for which the limits were chosen give to a dataset.
    private static let usualMeanSimilarity: Float = 0.35

    /// Long texts on one subject share many words, and short ones stand out by chance.
    static let words = MarginRule(
        similarity: Limit(short: (60, 0.4), long: (200, 0.6)), margin: Limit(short: (10, 0.65), long: (35, 0.25)),
        minWords: 5, stretch: 1)

    /// Some models, such as E5, put all texts close together. Their distances are stretched to the usual range.
    static func embeddings(meanSimilarity: Float) -> MarginRule {
        MarginRule(
            similarity: Limit(short: (60, 0.7), long: (200, 0.8)), margin: Limit(short: (8, 0.45), long: (20, 0.2)),
            minWords: 3, stretch: max(1, (1 - usualMeanSimilarity) / max(1 - meanSimilarity, 0.01)))
    }

    let similarity: Limit
    let margin: Limit
    let minWords: Float
    let stretch: Float

    /// - Parameter words: The mean number of words in the query and a neighbour.
    func outstanding(among neighbours: ArraySlice<Neighbour>, words: (Neighbour) -> Float) -> [Neighbour] {
        let half = Self.neighbourCount / 2
        guard let nearest = neighbours.first, 1 - (1 - nearest.similarity) * stretch >= similarity.short.value else {
            return []
        }
        let usual = neighbours.suffix(half).reduce(0) { $0 + max($1.similarity, 0) } / Float(half)
        return neighbours.prefix(half).filter { neighbour in
            guard neighbour.vector >= 0, case let words = words(neighbour), words >= minWords else { return false }
            return 1 - (1 - neighbour.similarity) * stretch >= similarity(words)
                && (neighbour.similarity - usual) * stretch >= margin(words)
        }
    }
}
