/// How a dataset is cleaned.
public struct CleanOptions: Equatable, Codable, Sendable {
    /// The names of splits to leave unchanged, such as a benchmark's test set.
    public var keptSplits: [String]
    /// Whether a single split is divided into training, validation and test.
    public var divides: Bool
    /// The largest share of a split's distinct rows that it may lose. No split is ever emptied.
    public var maxLoss: Double

    public init(keptSplits: [String] = [], divides: Bool = true, maxLoss: Double = 0.5) {
        (self.keptSplits, self.divides, self.maxLoss) = (keptSplits, divides, maxLoss)
    }
}
