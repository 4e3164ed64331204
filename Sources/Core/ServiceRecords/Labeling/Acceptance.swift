package import QuorumCore

package typealias AcceptanceID = Identifier<Acceptance>

/// A batch of confident model predictions that were accepted as labels.
package struct Acceptance: Sendable, Hashable {
    package let id: AcceptanceID
    package let model: String
    /// The minimum score of an accepted prediction, 0...1.
    package let threshold: Double
    /// The fraction of tasks held out for annotators to spot-check, 0...1.
    package let checkedShare: Double
    package let manager: UserID
    package let createdAt: Timestamp
    package let undoneAt: Timestamp?
    /// The number of tasks that got their label from this batch.
    package let accepted: Int
    /// The number of tasks held out for the spot check. They are served like any other task.
    package let checked: Int
    /// The number of spot-checked tasks that have been decided.
    package let compared: Int
    /// The number of decided spot checks whose label matches the prediction.
    package let matched: Int
    /// The ID of the offer that was accepted, or nil for an explicit threshold.
    package var offer: Int64?

    package init(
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
package struct AcceptanceRule: Sendable, Hashable {
    package let model: String
    package let threshold: Double
    package let checkedShare: Double
    /// The seed of the spot-check sample.
    package let seed: UInt64

    package init(model: String, threshold: Double, checkedShare: Double, seed: UInt64) {
        self.model = model
        self.threshold = threshold
        self.checkedShare = checkedShare
        self.seed = seed
    }

    /// Returns whether the task is in the spot-check sample. The result is deterministic for a given seed.
    package func checks(_ task: TaskID) -> Bool {
        let draw = SplitMix64.mix(seed ^ SplitMix64.mix(UInt64(bitPattern: task.value)))
        // The top 53 bits give a uniform value in 0..<1.
        return Double(draw >> 11) / Double(1 << 53) < checkedShare
    }
}
