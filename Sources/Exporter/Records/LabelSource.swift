package import QuorumCore

/// Who decided a label, as the column `label_source` says it.
package enum LabelSource: String, Sendable {
    case people, expert, model
    /// The label is a gold task's known answer.
    case gold

    package static let column = "label_source"

    package init(_ label: ConsensusLabel) {
        self =
            switch label.method {
            case ConsensusLabel.adjudicated: .expert
            case ConsensusLabel.predicted: .model
            case ConsensusLabel.gold: .gold
            default: .people
            }
    }
}
