internal import QuorumCore

/// Who decided a label, as the column `label_source` says it.
enum LabelSource: String, Sendable {
    case people, expert, model
    /// The label is a gold task's known answer.
    case gold

    static let column = "label_source"

    init(_ label: ConsensusLabel) {
        self =
            switch label.method {
            case ConsensusLabel.adjudicated: .expert
            case ConsensusLabel.predicted: .model
            case ConsensusLabel.gold: .gold
            default: .people
            }
    }
}
