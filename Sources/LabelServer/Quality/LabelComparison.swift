import Consensus
import QuorumCore
import ServiceRecords

/// How an answer or a prediction compares with the label of its task.
struct LabelComparison: Sendable {
    let isCorrect: Bool
    /// From 0 to 1, with partial credit. nil if only verified texts were compared.
    let score: Double?
    /// The number of word errors and of reference words. Only for text answers.
    private(set) var words: (errors: Int, total: Int)?

    /// Fails if there is no label, or if the two have no question in common.
    ///
    /// - Parameters:
    ///   - key: The normalised answer or prediction.
    ///   - hasWords: Whether answers are text, so that word errors are counted.
    init?(_ key: String, label: String?, isGold: Bool = false, by question: any Question, hasWords: Bool) {
        guard let label else { return nil }
        let compared = question.comparisons(key, truth: label).filter { !isGold || $0.countsForGold }
        guard let first = compared.first else { return nil }
        (isCorrect, score) = (compared.allSatisfy(\.isCorrect), compared.blind.score)
        guard hasWords, let given = first.key, let truth = first.truth else { return }
        let reference = WordBreaks.words(in: truth)
        let errors =
            given == truth ? 0 : WordErrors(reference: reference, hypothesis: WordBreaks.words(in: given)).errors
        words = (errors, reference.count)
    }
}

extension Project {
    /// Whether it asks for one text, so that word errors are counted.
    var hasWords: Bool { form.mainQuestion.map { $0.hasWords && $0.isIndependent } ?? false }
}
