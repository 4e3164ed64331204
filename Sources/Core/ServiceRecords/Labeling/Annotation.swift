package import QuorumCore

/// One annotator's answer to one task. It is immutable once stored.
package struct Annotation: Sendable, Hashable {
    package let id: AnnotationID
    package let task: TaskID
    package let annotator: UserID
    /// The answer as submitted.
    package let answer: String
    /// The normalised answer; answers with equal keys match.
    package let key: String
    package let submittedAt: Timestamp
    /// The normalised prediction that the answer was prefilled with, if any.
    package let suggestedKey: String?
    /// Whether the answer is excluded from voting because its annotator was paused.
    package let isSetAside: Bool

    package init(
        id: AnnotationID, task: TaskID, annotator: UserID, answer: String, key: String, submittedAt: Timestamp,
        suggestedKey: String? = nil, isSetAside: Bool = false
    ) {
        self.id = id
        self.task = task
        self.annotator = annotator
        self.answer = answer
        self.key = key
        self.submittedAt = submittedAt
        self.suggestedKey = suggestedKey
        self.isSetAside = isSetAside
    }
}
