package import QuorumCore

/// The unit of work served to annotators: a project's question about one chunk.
package struct LabelingTask: Sendable, Hashable {
    package let id: TaskID
    package let project: ProjectID
    package let chunk: ChunkID
    package let state: TaskState
    /// The policy's maximum plus any additional answers that experts requested.
    package let maxAnswers: Int

    package init(id: TaskID, project: ProjectID, chunk: ChunkID, state: TaskState, maxAnswers: Int) {
        self.id = id
        self.project = project
        self.chunk = chunk
        self.state = state
        self.maxAnswers = maxAnswers
    }
}
