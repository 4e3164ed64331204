internal import QuorumCore

extension QuestionSettings {
    /// The labels or rating points, in the order of class indices and soft labels. Empty for transcripts.
    var classes: [String] {

        guard kind.answerShape == .number else { return kind.fixedLabels ?? labels }
        return (scale ?? .default).points.map { String($0) }
    }
}
