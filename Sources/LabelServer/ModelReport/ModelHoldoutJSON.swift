import LabelServices

/// Compares the tasks that were served with their draft to those that were held out at random.
struct ModelHoldoutJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "ModelHoldout"
    /// A word error rate's interval is too narrow with fewer labels.
    private static let minTranscripts = 20

    struct Arm: Codable, Sendable, NamedSchema {
        static let schemaName = "ModelHoldoutArm"

        /// The number of tasks with an answer.
        let tasks: Int
        /// How well the predictions match the labels of these tasks.
        let accuracy: ModelAccuracyJSON
        /// How often a task's first two answers match.
        let agreement: QualityJSON.Share

        init(_ arm: ModelSavings.Arm) {
            tasks = arm.tasks
            accuracy = ModelAccuracyJSON(arm.accuracy)
            agreement = QualityJSON.Share(arm.agreement)
        }
    }

    /// Suggested minus held out.
    struct Difference: Codable, Sendable {
        /// The difference in the share of predictions that match the label.
        let accuracy: QualityJSON.Estimate
        /// The difference in word error rate. null unless both arms have transcripts.
        @Nullable var wordErrorRate: QualityJSON.Estimate?
        /// The difference in how often a task's first two answers match.
        let agreement: QualityJSON.Estimate
    }

    /// The holdout share that these tasks were drawn with.
    let share: Double
    /// The tasks that were served with their prediction.
    let suggested: Arm
    /// The tasks that were served without it.
    let heldOut: Arm
    let difference: Difference

    init(_ experiment: ModelSavings.Experiment, share: Double) {
        let (suggested, heldOut) = (Arm(experiment.suggested), Arm(experiment.heldOut))
        var wordErrorRate: QualityJSON.Estimate?
        if let first = suggested.accuracy.wordErrorRate, let second = heldOut.accuracy.wordErrorRate {
            wordErrorRate = first - second
            let labels = min(suggested.accuracy.labels.compared, heldOut.accuracy.labels.compared)
            if labels < Self.minTranscripts { wordErrorRate?.interval = nil }
        }
        self.share = share
        self.suggested = suggested
        self.heldOut = heldOut
        difference = Difference(
            accuracy: suggested.accuracy.labels.share - heldOut.accuracy.labels.share, wordErrorRate: wordErrorRate,
            agreement: suggested.agreement.share - heldOut.agreement.share)
    }
}
