package import QuorumCore

/// What an answer is about, and what it is given as.
package struct AnswerContext: Sendable {
    /// Decides which questions of a form may be left out.
    package enum Purpose: Sendable {
        /// An annotator answers all that are asked and not optional.
        case vote
        /// An expert need not write the comments.
        case label
        /// Any may be missing.
        case prediction, gold
    }

    /// The chunk's text, or nil for a recording.
    package var text: String?
    /// The chunk's metadata, which holds the other fields (see `TaskFields`).
    package var metadata: String?
    package var pair: TextPair?
    /// The milliseconds of the chunk's recording, if they are known.
    package var duration: Int?
    package var purpose: Purpose
    /// The questions that a grown form asked. With nil, the answer itself says which of the added ones it covers.
    package var asked: Set<String>?
    /// How many options the task has, or how many parts relations can link.
    package var elementCount = 0

    package init(
        text: String? = nil, metadata: String? = nil, pair: TextPair? = nil, duration: Int? = nil,
        purpose: Purpose = .vote
    ) {
        self.text = text
        self.metadata = metadata
        self.duration = duration
        self.pair = pair
        self.purpose = purpose
    }

    package func fields(of form: Form) -> TaskFields {
        TaskFields(of: form, text: text, metadata: metadata, pair: pair)
    }
}
