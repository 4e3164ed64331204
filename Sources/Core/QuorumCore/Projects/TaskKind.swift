/// The kind of question a project asks.
public enum TaskKind: String, Sendable, Codable, CaseIterable {
    /// Transcribe a recording.
    case transcription
    /// Choose one label from a set.
    case classification
    /// Choose all labels that apply, or none.
    case multilabel
    /// Rate the item on a scale.
    case rating
    /// Mark and label spans of a text.
    case span
    /// Choose the better of two texts.
    case pairwise
    /// Write a text.
    case text
    /// Answer the questions of a form.
    case form
    /// Mark who speaks when, or where something is heard.
    case segments
    /// Put options in order.
    case ranking
    /// Link spans, segments, turns or items.
    case relations

    /// The kinds that a project can have without a form.
    package static let standalone: [TaskKind] = [
        .transcription, .classification, .multilabel, .rating, .span, .pairwise,
    ]

    package var answerShape: AnswerShape {
        switch self {
        case .transcription, .text: .text
        case .classification, .pairwise: .label
        case .multilabel: .labels
        case .rating: .number
        case .span: .spans
        case .form: .form
        case .segments: .segments
        case .ranking: .ranking
        case .relations: .relations
        }
    }

    /// The only medium that tasks of this kind can have; nil if both recordings and texts work.
    public var medium: MediaKind? {
        switch self {
        case .transcription, .segments: .audio
        case .span, .pairwise: .text
        default: nil
        }
    }

    /// Whether each task has a `TextPair` to compare.
    public var hasTextPair: Bool { self == .pairwise }

    /// The labels that the question itself defines; nil if the project defines them, or there are none.
    public var fixedLabels: [String]? { self == .pairwise ? PairwiseChoice.allCases.map(\.rawValue) : nil }

    /// Whether a project of this kind defines its own labels.
    public var hasLabels: Bool { minLabels > 0 }

    /// How many labels a project of this kind must define.
    public var minLabels: Int {
        switch answerShape {
        case .label: fixedLabels == nil ? 2 : 0
        case .labels, .spans, .segments, .relations: 1
        default: 0
        }
    }

    /// The ways to compare its answers. The first is the default.
    public var matches: [QuorumMatch] { self == .text ? [.verify, .answer, .word, .unvoted] : answerShape.matches }

    /// Whether it chooses among labels. In a form, they may be a tree, or give way to each task's own options.
    package var isChoice: Bool { self == .classification || self == .multilabel }

    /// How many options a task can bring, or nil if this kind takes none.
    package var optionCounts: ClosedRange<Int>? {
        switch self {
        case .pairwise: 2...2
        case .ranking: 2...20
        default: isChoice ? 1...Form.maxElements : nil
        }
    }
}
