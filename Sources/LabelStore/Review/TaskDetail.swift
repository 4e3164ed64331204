package import QuorumCore

/// A task with its content, answers and label.
package struct TaskDetail: Sendable, Hashable {
    package let task: LabelingTask
    package let chunk: Chunk
    package let source: Source
    /// Oldest first.
    package let annotations: [Annotation]
    package let consensus: ConsensusLabel?
    /// For a comparison, the answers whose authors saw `b` first. Otherwise nil.
    package internal(set) var swappedAnswers: Set<AnnotationID>?
    /// Whether the task was discarded because a cut of its chunk was moved.
    package var isReplaced = false
    /// Whether it has answers or a label that the viewer is not shown. The answers' texts are then empty.
    package var isHidden = false

    var showsAnswers: Bool { !isHidden && (!annotations.isEmpty || consensus != nil) }

    /// A copy that says who answered and when, but not what.
    var hidden: TaskDetail {
        let blanks = annotations.map {
            Annotation(
                id: $0.id, task: $0.task, annotator: $0.annotator, answer: "", key: "", submittedAt: $0.submittedAt,
                isSetAside: $0.isSetAside)
        }
        return TaskDetail(
            task: task, chunk: chunk, source: source, annotations: blanks, consensus: nil, isReplaced: isReplaced,
            isHidden: true)
    }
}
