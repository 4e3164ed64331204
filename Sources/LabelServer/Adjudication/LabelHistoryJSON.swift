import LabelServices
import LabelStore
import QuorumCore

/// How a task got its label.
struct LabelHistoryJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "LabelHistory"

    struct Label: Codable, Sendable, NamedSchema {
        static let schemaName = "HistoricLabel"

        let label: String
        let origin: LabelOrigin
        let decidedAt: DateTime

        init(_ label: LabelHistory.Label) {
            self.label = label.text
            origin = label.origin
            decidedAt = label.decidedAt.dateTime
        }
    }

    struct Decision: Codable, Sendable {
        let decision: AdjudicationJSON
        /// The earlier label, if this is a correction.
        @Nullable var replaces: Label?
        @Nullable var undoneBy: String?
        /// False if it is undone, is part of a group action, or a later change depends on it.
        let canUndo: Bool
    }

    /// The current label.
    @Nullable var label: Label?
    /// Oldest first. If two experts must agree, those of others are left out until the task is decided.
    let decisions: [Decision]
    @Nullable var spotCheck: SpotCheckJSON?

    init(_ history: LabelHistory, names: UserNames) {
        decisions = history.decisions.map { entry in
            Decision(
                decision: AdjudicationJSON(entry.adjudication, names: names), replaces: entry.replaces.map(Label.init),
                undoneBy: entry.undoneBy.map { names[$0] }, canUndo: entry.canUndo)
        }
        label = history.label.map(Label.init)
        spotCheck = history.spotCheck.map { SpotCheckJSON($0, names: names) }
    }
}
