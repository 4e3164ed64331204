/// What an answer looks like, whatever the question was.
///
/// Each has a `Question` in `Consensus`. `CanonicalAnswer` describes how they are stored.
package enum AnswerShape: String, Sendable, Codable, CaseIterable {
    /// Free text, such as a transcript.
    case text
    /// Exactly one label: one of the project's, or one of `TaskKind.fixedLabels`.
    case label
    /// Any number of the project's labels.
    case labels
    /// An integer on the project's `RatingScale`.
    case number
    /// Labeled ranges of a text.
    case spans
    /// An object with the answers to several questions.
    case form
    /// Stretches of a recording, each with a speaker or a label.
    case segments
    /// Tiers of options, the best first.
    case ranking
    /// Links between spans or other parts of a task.
    case relations

    /// The ways to compare answers of this shape. The first is the default.
    package var matches: [QuorumMatch] {
        switch self {
        case .text: [.word, .answer]
        case .label, .form: [.answer]
        case .labels: [.label, .answer]
        case .number: [.median, .answer]
        case .spans: [.overlap, .answer]
        case .segments: [.frame]
        case .ranking: [.pair]
        case .relations: [.link]
        }
    }
}
