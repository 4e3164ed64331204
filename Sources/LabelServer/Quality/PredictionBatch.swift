import Consensus
import LabelStore
import Statistics

/// Statistics for a set of predictions by one model.
struct PredictionBatch: Sendable {
    private(set) var predictions = 0
    private(set) var labelMatches = MatchCounts()
    private(set) var wordErrorRate = ErrorRate()
    private var scores: (sum: Double, count: Int) = (0, 0)
    /// How often each answer was predicted.
    private var answerCounts: [String: Int] = [:]

    /// - Parameter tracksDistribution: Whether to track the label distribution, which is meaningless for free text.
    mutating func add(_ prediction: EvaluatedPrediction, _ comparison: LabelComparison?, tracksDistribution: Bool) {
        predictions += 1
        if let score = prediction.score { scores = (scores.sum + score, scores.count + 1) }
        if tracksDistribution { answerCounts[prediction.key, default: 0] += 1 }
        guard let comparison else { return }
        labelMatches.add(comparison.isCorrect)
        if let wordCounts = comparison.words { wordErrorRate.add(errors: wordCounts.errors, words: wordCounts.total) }
    }

    var meanScore: Double? { scores.count == 0 ? nil : scores.sum / Double(scores.count) }

    /// The Jensen–Shannon distance between the label distributions of two batches, or nil if they were not tracked.
    func labelShift(from baseline: PredictionBatch) -> Double? {
        guard !answerCounts.isEmpty, !baseline.answerCounts.isEmpty else { return nil }
        let answers = Set(answerCounts.keys).union(baseline.answerCounts.keys).sorted()
        return DistributionDistance.jensenShannon(
            answers.map { baseline.answerCounts[$0] ?? 0 }, answers.map { answerCounts[$0] ?? 0 })
    }
}
