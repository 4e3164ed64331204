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
