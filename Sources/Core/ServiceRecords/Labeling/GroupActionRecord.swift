package import QuorumCore

/// The record of an action that an expert performed on a group.
package struct GroupActionRecord: Sendable, Hashable {
    package enum Action: String, Sendable, Codable, CaseIterable {
        /// Confirm that the tasks belong together.
        case confirm
        /// Remove tasks from the group.
        case remove
        /// Move some tasks to a new group.
        case split
        /// Absorb the tasks of other groups.
        case merge
        /// Apply one label to all tasks.
        case settle
        /// Ungroup all tasks.
        case dissolve
    }

    package let id: GroupActionID
    package let group: TaskGroupID
    package let expert: UserID
    package let action: Action
    /// The label applied by `settle`.
    package let label: String?
    /// The number of tasks moved or labeled.
    package let taskCount: Int
    package let note: String
    package let createdAt: Timestamp
    package let undoneAt: Timestamp?

    package init(
        id: GroupActionID, group: TaskGroupID, expert: UserID, action: Action, label: String?, taskCount: Int,
        note: String, createdAt: Timestamp, undoneAt: Timestamp?
    ) {
        self.id = id
        self.group = group
        self.expert = expert
        self.action = action
        self.label = label
        self.taskCount = taskCount
        self.note = note
        self.createdAt = createdAt
        self.undoneAt = undoneAt
    }
}
