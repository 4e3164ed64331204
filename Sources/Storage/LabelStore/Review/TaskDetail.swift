package import QuorumCore
package import ServiceRecords

/// A task with its content, answers and label.
package struct TaskDetail: Sendable, Hashable {
    package let task: LabelingTask
    /// From 1 in each project.
    package let number: Int
    package let chunk: Chunk
    package let source: Source
    /// Oldest first.
    package let annotations: [Annotation]
    package let consensus: ConsensusLabel?
    /// What had settled before the task was opened again for added questions.
    package internal(set) var earlierLabel: EarlierLabel?
    /// How each answer's author saw the task. Empty unless it has options that are shuffled.
    package internal(set) var presentations: [AnnotationID: Presentation] = [:]
    /// Whether the task was discarded because a cut of its chunk was moved.
    package var isReplaced = false
    /// How many more answers must match than the project's quorum asks.
    package var extraAgree = 0
    /// Whether it has a label or others' answers that the viewer is not shown. Those answers' texts are then empty.
    package var isHidden = false

    var showsAnswers: Bool { !annotations.isEmpty || consensus != nil || earlierLabel != nil }

    /// A copy that says who answered and when, but not what. The viewer's own answer stays.
    func hidden(from viewer: UserID?) -> TaskDetail {
        let blanks = annotations.map {
            $0.annotator == viewer
                ? $0
                : Annotation(
                    id: $0.id, task: $0.task, annotator: $0.annotator, answer: "", key: "", submittedAt: $0.submittedAt,
                    isSetAside: $0.isSetAside)
        }
        return TaskDetail(
            task: task, number: number, chunk: chunk, source: source, annotations: blanks, consensus: nil,
            isReplaced: isReplaced,
            extraAgree: extraAgree, isHidden: consensus != nil || annotations.contains { $0.annotator != viewer })
    }
}
