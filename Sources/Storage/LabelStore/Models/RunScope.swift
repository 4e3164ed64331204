internal import QuorumCore

/// The tasks that a run sends to a model. Each scope includes the whole sample, on which the model is measured.
package enum RunScope: String, Sendable, Codable, CaseIterable {
    /// The tasks that people have yet to answer.
    case waiting
    /// The tasks that have a label from people, or a gold answer.
    case labeled
    /// Every task that is not discarded.
    case all
}

extension RunScope: ColumnValue {}

extension RunScope {
    /// A condition on `task t` for the tasks of the sample.
    static let sample = "\(RandomSample.hasTask) AND t.discarded = 0 AND t.gold = 0"

    /// Conditions on `task t`, each with its own index. No task meets two of them.
    var conditions: [String] {
        switch self {
        // Gold tasks are included, or their lack of a suggestion would give them away.
        case .waiting: ["t.state = 'open' AND t.discarded = 0", "t.gold = 1", "\(Self.sample) AND t.state <> 'open'"]
        case .labeled:
            [
                """
                t.state = 'settled' AND t.discarded = 0 AND t.gold = 0 AND NOT \(RandomSample.hasTask) AND EXISTS (
                    SELECT 1 FROM consensus d WHERE d.task = t.id AND d.method <> '\(ConsensusLabel.predicted)')
                """, "t.gold = 1", Self.sample,
            ]
        case .all: ["t.chunk <> 0 AND (t.discarded = 0 OR t.gold = 1)"]
        }
    }

    /// SQL condition: `task t` is in this scope.
    var hasTask: String { "(\(conditions.joined(separator: " OR ")))" }
}
