public typealias AcceptanceID = Identifier<Acceptance>

/// A batch of confident model predictions that were accepted as labels.
public struct Acceptance: Sendable, Hashable {
    public let id: AcceptanceID
    public let model: String
    /// The minimum score of an accepted prediction, 0...1.
    public let threshold: Double
    /// The fraction of tasks held out for annotators to spot-check, 0...1.
    public let checkedShare: Double
    public let manager: UserID
    public let createdAt: Timestamp
    public let undoneAt: Timestamp?
    /// The number of tasks that got their label from this batch.
    public let accepted: Int
    /// The number of tasks held out for the spot check. They are served like any other task.
    public let checked: Int
    /// The number of spot-checked tasks that have been decided.
    public let compared: Int
    /// The number of decided spot checks whose label matches the prediction.
    public let matched: Int
    /// The ID of the offer that was accepted, or nil for an explicit threshold.
    package var offer: Int64?

    public init(
        id: AcceptanceID, model: String, threshold: Double, checkedShare: Double, manager: UserID,
        createdAt: Timestamp, undoneAt: Timestamp?, accepted: Int, checked: Int, compared: Int, matched: Int
    ) {
        self.id = id
        self.model = model
        self.threshold = threshold
        self.checkedShare = checkedShare
        self.manager = manager
        self.createdAt = createdAt
        self.undoneAt = undoneAt
        self.accepted = accepted
        self.checked = checked
        self.compared = compared
        self.matched = matched
    }
}

/// Selects the predictions to accept as labels.
public struct AcceptanceRule: Sendable, Hashable {
    public let model: String
    public let threshold: Double
    public let checkedShare: Double
    /// The seed of the spot-check sample.
    public let seed: UInt64

    public init(model: String, threshold: Double, checkedShare: Double, seed: UInt64) {
        self.model = model
        self.threshold = threshold
        self.checkedShare = checkedShare
        self.seed = seed
    }

    /// Returns whether the task is in the spot-check sample. The result is deterministic for a given seed.
    public func checks(_ task: TaskID) -> Bool {
        let draw = SplitMix64.mix(seed ^ SplitMix64.mix(UInt64(bitPattern: task.value)))
        // The top 53 bits give a uniform value in 0..<1.
        return Double(draw >> 11) / Double(1 << 53) < checkedShare
    }
}
