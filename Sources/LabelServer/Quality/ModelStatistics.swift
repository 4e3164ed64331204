import Consensus
import LabelStore
import QuorumCore

/// Accumulates a model's accuracy against human labels.
struct ModelStatistics: Sendable {
    private(set) var total = PredictionBatch()
    /// The predictions of each UTC day, keyed by days since 1970.
    private(set) var days: [Int64: PredictionBatch] = [:]

    private static let millisecondsPerDay: Int64 = 86_400_000

    /// Counts a prediction, and scores it if its task has a label.
    ///
    /// - Parameter hasWords: Whether answers are text, so that word errors are counted.
    mutating func add(_ prediction: EvaluatedPrediction, by question: any Question, hasWords: Bool) {
        let comparison = LabelComparison(
            prediction.key, label: prediction.label, isGold: prediction.isGold, by: question,
            hasWords: hasWords)
        let day = prediction.createdAt.milliseconds / Self.millisecondsPerDay
        // Label distributions show drift between days, so the total needs none. Free text has none either.
        total.add(prediction, comparison, tracksDistribution: false)
        days[day, default: PredictionBatch()].add(prediction, comparison, tracksDistribution: !hasWords)
    }

    static func start(ofDay day: Int64) -> Timestamp { Timestamp(milliseconds: day * millisecondsPerDay) }
}
