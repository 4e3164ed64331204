package import QuorumCore
package import TableIO

/// A tool whose exports hold items together with their answers.
package enum LabelingTool: String, CaseIterable, Sendable {
    case labelStudio = "label-studio"
    case prodigy, argilla
    case mechanicalTurk = "mturk"
    case toloka, doccano
    case spaCy = "spacy"
    /// Lists of tokens and of their tags, as in CoNLL files and on the Hugging Face Hub.
    case tokens

    package init?(detectedIn table: Table) {
        guard let tool = Self.allCases.first(where: { $0.layouts.contains { $0.matches(table) } }) else { return nil }
        self = tool
    }

    /// Completes "read as".
    package var title: Message {
        switch self {
        case .labelStudio: "a Label Studio export"
        case .prodigy: "a Prodigy export"
        case .argilla: "an Argilla export"
        case .mechanicalTurk: "a Mechanical Turk batch"
        case .toloka: "Toloka's assignments"
        case .doccano: "a doccano export"
        case .spaCy: "spaCy's text categories"
        case .tokens: "tagged tokens"
        }
    }

    /// Whether a file can hold the answers of several people. Otherwise it is a labeled dataset like any other.
    package var namesAnnotators: Bool { ![.doccano, .spaCy, .tokens].contains(self) }

    /// The first layout is assumed if none matches.
    func layout(of table: Table, question: String?) -> any ExportLayout {
        (layouts.first { $0.matches(table) } ?? layouts[0]).init(table, question: question)
    }

    var layouts: [any ExportLayout.Type] {
        switch self {
        case .labelStudio: [LabelStudioLayout.self, FlatLabelStudioLayout.self]
        case .prodigy: [ProdigyLayout.self]
        case .argilla: [ArgillaLayout.self, FlatArgillaLayout.self]
        case .mechanicalTurk: [MechanicalTurkLayout.self]
        case .toloka: [TolokaLayout.self]
        case .doccano: [DoccanoLayout.self, EarlyDoccanoLayout.self]
        case .spaCy: [TextCategoriesLayout.self]
        case .tokens: [TaggedTokensLayout.self]
        }
    }
}
