import LabelServices

/// From which confidence on a model's predictions can be accepted as labels.
struct ModelAcceptanceJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "ModelAcceptance"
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

    /// The first of `holdout`, `no_draft` and `all` that has `min_labels` labels. null if none has.
    @Nullable var basis: ModelEvidence?
    /// The number of labels in that basis whose prediction has a score, or else of all such labels.
    let labels: Int
    /// The number of labels that a recommendation needs.
    let minLabels: Int
    /// The number of tasks with a prediction that have not been served yet.
    let waiting: Int
    /// How many of those predictions have a score.
    let scored: Int
    /// One for each of the limits 1, 2, 5, 10 and 20% that a threshold meets.
    let recommendations: [Recommendation]

    init(_ savings: ModelSavings) {
        let minLabels = 100
        let basis = ModelEvidence.allCases.first { savings.labeledScores[$0]?.count ?? 0 >= minLabels }
        let labeled = savings.labeledScores[basis ?? .all] ?? ScoreHistogram()
        let search = basis.map { _ in ThresholdSearch(labeled: labeled, waiting: savings.waitingScores) }
        self.minLabels = minLabels
        labels = labeled.count
        waiting = savings.waiting
        scored = savings.waitingScores.count
        recommendations = Self.maxErrorRates.compactMap { limit in
            guard let best = search?.best(maxErrorRate: limit) else { return nil }
            let rate = QualityJSON.Estimate(best.errorRate, best.interval)
            return Recommendation(
                maxErrorRate: limit, threshold: best.threshold, tasks: best.tasks,
                share: Double(best.tasks) / Double(savings.waiting), labels: best.labels, errorRate: rate,
                errors: rate.scaled(by: Double(best.tasks)))
        }
        self.basis = basis
    }
}
