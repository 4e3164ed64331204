package import QuorumCore

package typealias PredictionID = Identifier<Prediction>

/// A model's predicted label for a task. It is immutable once stored.
package struct Prediction: Sendable, Hashable {
    /// The score that thresholds assume for a prediction without one. Such predictions are taken all or none, and only
    /// by the lowest threshold.
    package static let missingScore = 0.0

    package let id: PredictionID
    package let task: TaskID
    package let model: String
    /// The label in the stored form of an answer (see `CanonicalAnswer`).
    package let label: String
    /// The normalised label.
    package let key: String
    /// The model's confidence, 0...1.
    package let score: Double?

    package init(id: PredictionID, task: TaskID, model: String, label: String, key: String, score: Double?) {
        self.id = id
        self.task = task
        self.model = model
        self.label = label
        self.key = key
        self.score = score
    }
}
