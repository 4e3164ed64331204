import LabelServices
import LabelStore
import QuorumCore

/// How a task got its label.
struct LabelHistoryJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "LabelHistory"

    struct Label: Codable, Sendable, NamedSchema {
        static let schemaName = "HistoricLabel"

        /// The label in canonical form.
        let label: String
        /// Where it came from.
        let origin: LabelOrigin
        /// When the task got it.
        let decidedAt: DateTime

        init(_ label: LabelHistory.Label) {
            self.label = label.text
            origin = label.origin
            decidedAt = label.decidedAt.dateTime
        }
    }

    struct Decision: Codable, Sendable {
        /// What the expert decided.
        let decision: AdjudicationJSON
        /// The earlier label, if the task was settled.
        @Nullable var replaces: Label?
        /// The name of the person who undid it.
        @Nullable var undoneBy: String?
        /// False if it is undone, is part of a group action, or a later change depends on it.
        let canUndo: Bool
    }

    /// The current label.
    @Nullable var label: Label?
    /// Experts' decisions, oldest first. If two must agree, those of others are left out until the task is decided.
    let decisions: [Decision]
    /// The spot check of the label, if there was one.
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
