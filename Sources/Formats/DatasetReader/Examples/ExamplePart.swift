package import QuorumCore

/// One part of an example's input or target, such as a premise, or the replies in a chat.
package struct ExamplePart: Codable, Equatable, Sendable {
    package enum Role: String, Codable, Sendable {
        case prompt, text, context, system, choices, tokens, picture
        /// The first message from the user, unless it is a mere greeting. The prompt includes it.
        case opening
        case response, chosen, rejected, positive, negative, tags
        /// Further generated text, such as an explanation.
        case other
    }

    /// How the part's text is taken from a cell.
    package enum Reading: Codable, Equatable, Sendable {
        case cell
        /// The strings and numbers in a list or an object, one per line or separated by spaces.
        case lines, words
        case field(String)
        /// Messages of a chat.
        case prompts, replies, system, opening, attachments
        /// What the cell has in common with that of another column at its start, and what follows that.
        case sharedStart(with: String)
        case ownEnd(after: String)
        /// A digest of each picture that the cell holds or names.
        case pictures
        /// The same for recordings, which are not decoded as pictures.
        case recordings
    }

    /// The column that the part is read from.
    package let source: String
    package let role: Role
    package let reading: Reading
    /// Whether finding this part in two splits is a leak, even if the rest of the input differs.
    package var isDecisive = false
    /// Whether the part is much longer than the rest of the input and recurs, like a passage with several questions.
    package var isBackground = false
    /// Whether rows that share the part belong in one split.
    package var tiesRows = false
    /// For pictures: whether any could be read.
    package var hasContent = false
    /// For pictures: the splits that name some, none of which could be read.
    package var splitsWithoutContent: [Int] = []

    init(_ source: String, _ role: Role, _ reading: Reading = .cell) {
        self.source = source
        self.role = role
        self.reading = reading
    }

    /// The column with the part's text. It is derived unless it is the source.
    package var column: String {
        switch reading {
        case .cell: source
        case .lines, .words: source + ".joined"
        case .field(let key): source + "." + key
        case .prompts, .sharedStart: source + ".asked"
        case .replies, .ownEnd: source + ".answered"
        case .system: source + ".system"
        case .opening: source + ".opening"
        case .attachments: source + ".attachments"
        case .pictures: source + ".picture"
        case .recordings: source + ".recording"
        }
    }

    /// What reports call the part.
    package var title: Message {
        switch reading {
        case .cell, .lines, .words: "'\(source)'"
        case .field: "'\(column)'"
        case .prompts: "the user's messages in '\(source)'"
        case .replies: "the replies in '\(source)'"
        case .system: "the system message in '\(source)'"
        case .opening: "the first message in '\(source)'"
        case .attachments: "the attachments in '\(source)'"
        case .sharedStart(let other): "the shared start of '\(source)' and '\(other)'"
        case .ownEnd: "the end of '\(source)'"
        case .pictures: "the images in '\(source)'"
        case .recordings: "the recordings in '\(source)'"
        }
    }
}
