package import QuorumCore
package import ServiceRecords

/// A task as it is served to an annotator.
package struct ServedTask: Sendable, Hashable {
    package let assignment: Assignment
    package let form: Form
    package let task: LabelingTask
    package let chunk: Chunk
    package let source: Source
    /// A model's prediction to prefill the answer with, if the project enables that.
    package let suggestion: Suggestion?
    /// Whether the project's model has not answered the task yet; see `claimSuggestion`.
    package let mayGetSuggestion: Bool
    package let missingSuggestion: MissingSuggestion?
    /// The places to check of the captions that the task starts from, in seconds of its chunk.
    package let places: [PlaceToCheck]
    /// The annotator's earlier answer and an expert's remark, if it was sent back.
    package let returned: AnswerReturn?
    /// nil unless the form has texts to verify.
    package let drafts: OfferedDrafts?
    /// The questions to answer. nil unless the form has grown.
    package let questions: [String]?
}

/// The result of submitting an answer.
package struct Submission: Sendable, Hashable {
    package let annotation: Annotation
    /// The task's state with this answer counted.
    package let taskState: TaskState
    /// The annotator's next tasks, if requested.
    package let served: [ServedTask]
    /// Set for gold tasks if the project gives feedback.
    package let feedback: GoldFeedback?
}
