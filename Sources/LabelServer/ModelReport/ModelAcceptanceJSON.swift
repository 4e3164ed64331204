import LabelServices
import LabelStore
import QuorumCore

/// From which confidence on a model's predictions can be accepted as labels.
struct ModelAcceptanceJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "ModelAcceptance"
    private static let minLabels = 100
    private static let maxErrorRates = [0.01, 0.02, 0.05, 0.1, 0.2]

    struct Recommendation: Codable, Sendable {
        /// The limit that the error rate's whole interval stays within.
        let maxErrorRate: Double
        /// The minimum confidence score to accept.
        let threshold: Double
        /// The number of waiting tasks that reach the threshold.
        let tasks: Int
        /// Their fraction of `waiting`.
        let share: Double
        /// The number of labels that reach the threshold.
        let labels: Int
        /// The expected fraction of those tasks whose prediction differs from what people would decide.
        let errorRate: QualityJSON.Estimate
        /// The expected number of such tasks.
        let errors: QualityJSON.Estimate
    }

    /// `holdout` if the random sample is complete and has 100 labels, none of them older than the model. Otherwise null,
    /// and always for the built-in model, which needs an error budget.
    @Nullable var basis: ModelEvidence?
    /// The number of labels in the sample.
    let labels: Int
    /// The number of labels that a recommendation needs.
    let minLabels: Int
    /// How many of those are missing.
    let missingLabels: Int
    /// The number of tasks with a prediction that have not been served yet.
    let waiting: Int
    /// How many of those predictions have a score. Only a threshold of 0 takes the others.
    let scored: Int
    /// One for each of the limits 1, 2, 5, 10 and 20% that a threshold meets.
    let recommendations: [Recommendation]

    init(_ savings: ModelSavings, sample: LabeledSample?, measured: ModelOnSample?) {
        let search = measured.flatMap { measured in
            measured.scores.flatMap { $0.count >= Self.minLabels ? $0 : nil }.map {
                ThresholdSearch(labeled: $0, independence: measured.independence, waiting: savings.waitingScores)
            }
        }
        labels = sample?.count(.settled) ?? 0
        minLabels = max(Self.minLabels, labels + (sample?.undecided.count ?? 0))
        missingLabels = minLabels - labels
        waiting = savings.waiting
        scored = savings.scored
        recommendations = Self.maxErrorRates.compactMap { limit in
            guard let best = search?.best(maxErrorRate: limit) else { return nil }
            let rate = QualityJSON.Estimate(best.errorRate, best.interval)
            return Recommendation(
                maxErrorRate: limit, threshold: best.threshold, tasks: best.tasks,
                share: Double(best.tasks) / Double(savings.waiting), labels: best.labels, errorRate: rate,
                errors: rate.scaled(by: Double(best.tasks)))
        }
        basis = search == nil ? nil : .holdout
    }
}
