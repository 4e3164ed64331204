package import QuorumCore

/// The part of a recording's captions that is spoken in one task.
package struct CaptionDraft: Sendable {
    let text: String
    let words: [WordConfidence]
    let score: Double?
    /// In seconds of the recording.
    let timing: [TimedText]

    package init(text: String, words: [WordConfidence], score: Double?, timing: [TimedText]) {
        self.text = text
        self.words = words
        self.score = score
        self.timing = timing
    }
}

/// Divides captions among all tasks of their recording. A task without words gets no draft.
///
/// The importer has the rule. A store calls it in the transaction that creates the tasks, so that no task is ever
/// served or sent to a model without its draft.
package typealias CaptionDivision = @Sendable (CaptionTranscript, [UploadedTask]) -> [TaskID: CaptionDraft]
