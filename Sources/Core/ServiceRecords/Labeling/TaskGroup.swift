package import QuorumCore

/// A group of similar tasks that an expert settles together.
package struct TaskGroup: Sendable, Hashable {
    /// What the tasks were compared by.
    package enum Basis: String, Sendable, Codable, CaseIterable {
        /// The text of the task.
        case text
        /// The most common answer.
        case answer
    }

    package enum State: String, Sendable, Codable, CaseIterable {
        /// Found automatically, with no effect on labels yet.
        case proposed
        /// An expert confirmed that the tasks belong together.
        case confirmed
        /// No task in the group still needs a label.
        case settled
        /// Dissolved by an expert, or merged into another group.
        case dissolved
    }

    package let id: TaskGroupID
    package let project: ProjectID
    package let basis: Basis
    package let state: State
    /// Incremented by every action, so that an action based on a stale view is rejected.
    package let revision: Int
    package let taskCount: Int
    package let createdAt: Timestamp

    package init(
        id: TaskGroupID, project: ProjectID, basis: Basis, state: State, revision: Int, taskCount: Int,
        createdAt: Timestamp
    ) {
        self.id = id
        self.project = project
        self.basis = basis
        self.state = state
        self.revision = revision
        self.taskCount = taskCount
        self.createdAt = createdAt
    }
}
