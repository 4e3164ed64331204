import LabelServices
import LabelStore
import QuorumCore

/// A spelling to replace in transcripts.
struct SpellingDraft: Decodable, Sendable, NamedSchema {
    static let schemaName = "Spelling"
    private static let maxLength = 200

    /// A word or a phrase of at most 200 characters. Only whole words match.
    let find: String
    /// What to write instead, in at most 200 characters.
    let replacement: String
    /// Whether capital and small letters must match too. The default is false.
    let matchCase: Bool?

    func validated() throws -> SpellingChange {
        try SpellingChange(
            find: Self.words(find, field: "find"), replacement: Self.words(replacement, field: "replacement"),
            matchesCase: matchCase ?? false)
    }

    private static func words(_ text: String, field: String) throws -> String {
        let words = try FieldRules.text(text, field: field, maxLength: maxLength).split(whereSeparator: \.isWhitespace)
        guard !words.isEmpty else {
            throw DomainError.invalid(field, "The spelling is empty; enter a word or a phrase.")
        }
        return words.joined(separator: " ")
    }
}

/// What replacing a spelling in all transcripts would do.
struct SpellingPreviewJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "SpellingPreview"

    /// A transcript that would change.
    struct Example: Codable, Sendable, NamedSchema {
        static let schemaName = "SpellingExample"

        /// The task whose label has the transcript.
        let task: TaskID
        /// The transcript as it is.
        let before: String
        /// The transcript with the new spelling.
        let after: String
    }

    /// The number of tasks that would change.
    let changed: Int
    /// The number of tasks that would keep the spelling, because they are flagged as private.
    let withheld: Int
    /// The number of tasks that would keep the spelling, because a model labeled them.
    let labeledByModel: Int
    /// One for each of the first 20 tasks that would change.
    let examples: [Example]

    init(_ preview: SpellingPreview) {
        changed = preview.changed
        withheld = preview.unchanged[.withheld] ?? 0
        labeledByModel = preview.unchanged[.labeledByModel] ?? 0
        examples = preview.examples.map { Example(task: $0.task, before: $0.before, after: $0.after) }
    }
}
