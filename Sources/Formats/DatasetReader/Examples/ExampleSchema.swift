/// What the examples of a dataset are: which parts of a row a model is given, which it should give, and which are only
/// about the row.
///
/// An example with several parts, or with nested ones, gets two derived columns: the text of its input and the text of
/// its target. Checks read these, so they need not know whether the rows are chats, pairs or lists of tokens.
package struct ExampleSchema: Codable, Equatable, Sendable {
    package enum Shape: String, Codable, Sendable {
        case table, text, recording, windows
        case texts, pair, completion, chat, preference, retrieval, translation, tokens, picture
        case multipleChoice = "multiple_choice"
        case unpairedPreference = "unpaired_preference"
    }

    package var shape: Shape
    /// Empty if the input is simply the columns that have no other role.
    package var input: [ExamplePart] = []
    /// The target apart from the label.
    package var target: [ExamplePart] = []
    /// System messages that many rows share. They are not compared, but may hold the items of a benchmark.
    package var instructions: [ExamplePart] = []
    /// Columns that are only about the row. They are neither compared nor features.
    package var metadata: Set<String> = []
    /// The columns of `metadata` that are in it only because detection found no other role for them.
    package var guessedMetadata: Set<String> = []
    /// The columns of sentences that are no part of the input, and whose names say nothing about their role.
    var unplacedTexts: [String] = []
    /// The columns that detection did not take for the target, although their names or values suggest that.
    var rivalTargets: [String] = []
    /// The columns of a table that the user named as targets, if the target is not one label.
    package var targetColumns: [String] = []
    /// The columns that the joined input and target stand for, and the derived columns of the parts.
    package var replaced: Set<String> = []
    /// Whether swapping the parts of the input gives the same example.
    package var isUnordered = false
    /// Whether the input is long and recurs, so that the target is what tells examples apart.
    package var isInputBackground = false
    /// Whether each label is a set of tags.
    package var isMultiLabel = false
    /// Whether each row is one tag from such a set.
    package var hasSingleTags = false
    package var windows: SeriesWindows?

    package init(_ shape: Shape, input: [ExamplePart] = [], target: [ExamplePart] = []) {
        (self.shape, self.input, self.target) = (shape, input, target)
    }

    package var hasParts: Bool { !input.isEmpty }

    package var parts: [ExamplePart] { input + target }

    /// The parts that make up the text of the input.
    package var joinedInput: [ExamplePart] { input.filter { $0.role != .opening } }

    /// The column with the whole input; nil if there are no parts.
    package var inputColumn: String? { Self.column(joining: joinedInput) }

    package var targetColumn: String? { Self.column(joining: target) }

    /// Whether the input has words, as opposed to pictures alone.
    package var hasInputText: Bool { input.contains { $0.role != .picture } }

    /// Whether inputs share a long text, such as a passage, so that statistics of words must count it once.
    package var hasBackground: Bool { input.contains { $0.isBackground && $0.role != .picture } }

    package func part(_ role: ExamplePart.Role) -> ExamplePart? { parts.first { $0.role == role } }

    private static func column(joining parts: [ExamplePart]) -> String? {
        parts.isEmpty ? nil : parts.map(\.column).joined(separator: " + ")
    }
}

extension ExampleSchema.Shape {
    /// What reports call the examples.
    package var plural: String {
        switch self {
        case .table: "rows of a table"
        case .text: "texts"
        case .recording: "recordings"
        case .windows: "windows of a time series"
        case .texts: "several texts each"
        case .pair: "pairs of texts in any order"
        case .multipleChoice: "questions with choices"
        case .completion: "prompts with completions"
        case .chat: "chats"
        case .preference: "preference pairs"
        case .unpairedPreference: "prompts with a judged completion"
        case .retrieval: "queries with passages"
        case .translation: "translations"
        case .tokens: "tokens with tags"
        case .picture: "images"
        }
    }

    /// What reports call the input of one example.
    package var inputNoun: String {
        switch self {
        case .completion, .chat, .preference: "prompt"
        case .translation, .tokens: "sentence"
        case .picture: "image"
        default: "input"
        }
    }
}
