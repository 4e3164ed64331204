public typealias PredictionID = Identifier<Prediction>

/// A model's predicted label for a task. It is immutable once stored.
public struct Prediction: Sendable, Hashable {
    /// The score that thresholds assume for a prediction without one. Such predictions are taken all or none, and only
    /// by the lowest threshold.
    package static let missingScore = 0.0

    public let id: PredictionID
    public let task: TaskID
    public let model: String
    /// The label in the stored form of an answer (see `CanonicalAnswer`).
    public let label: String
    /// The normalised label.
    public let key: String
    /// The model's confidence, 0...1.
    public let score: Double?

    public init(id: PredictionID, task: TaskID, model: String, label: String, key: String, score: Double?) {
        self.id = id
        self.task = task
        self.model = model
        self.label = label
        self.key = key
        self.score = score
    }
}

/// The uncertainty of a prediction, from 0 (one answer is certain) to 1 (all answers are equally likely).
public struct PredictionUncertainty: Sendable, Hashable {
    /// The Shannon entropy of the scores, divided by that of a uniform distribution.
    public let entropy: Double
    /// 1 minus the difference between the two highest scores.
    public let margin: Double

    public init(entropy: Double, margin: Double) {
        self.entropy = entropy
        self.margin = margin
    }
}
