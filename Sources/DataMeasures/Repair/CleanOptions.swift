/// How a dataset is cleaned.
public struct CleanOptions: Equatable, Codable, Sendable {
    /// The names of splits to leave unchanged, such as a benchmark's test set.
    public var keptSplits: [String]
    /// Whether a single split is divided into training, validation and test.
    public var divides: Bool
    /// The largest share of a split's distinct rows that it may lose. No split is ever emptied.
    public var maxLoss: Double
    /// The checks, families and rules whose flagged rows are dropped. Only one machine can do that.
    public var dropped: [String] = []
    /// The same, except that the rows of accepted findings stay.
    package var droppedUnlessAccepted: [String] = []
    /// The relative sizes of training, validation and test, or of training and test. Nil for 8, 1 and 1.
    public var ratios: [Double]?
    /// Another seed gives another division of a single split, unless it is divided by time. Nil for 0.
    public var seed: UInt64?

    public init(keptSplits: [String] = [], divides: Bool = true, maxLoss: Double = 0.5) {
        (self.keptSplits, self.divides, self.maxLoss) = (keptSplits, divides, maxLoss)
    }
}

extension CleanOptions {
    var allDropped: [String] { dropped + droppedUnlessAccepted }

    /// Rejects unknown names of checks and rules, before any data is read.
    package func validate(for settings: MeasureSettings) throws { _ = try FlaggedDrops.resolve(allDropped, settings) }
}
