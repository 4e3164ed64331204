package import QuorumCore

/// Something that waits for a reviewer. It holds nobody's answer.
package struct InboxItem: Sendable {
    /// In the order in which the inbox lists them.
    package enum Kind: String, Sendable, Codable, CaseIterable {
        case flag, contested, group
        case spotCheck = "spot_check"
    }

    /// An item's place in the inbox.
    package struct Key: Sendable {
        package let kind: Kind
        /// The ID of the flag or the group, and otherwise that of the task.
        package let id: Int64

        package init(kind: Kind, id: Int64) { (self.kind, self.id) = (kind, id) }
    }

    package let key: Key
    /// For a group, its first task.
    package let task: TaskID
    /// Only for a flag.
    package internal(set) var reason: TaskFlag.Reason?
    /// Only for a group.
    package internal(set) var taskCount: Int?
}

/// A page of the inbox.
package struct InboxPage: Sendable {
    package let items: [InboxItem]
    /// The content of each item's task.
    package let contents: [TaskID: TaskContent]
    /// The number of all waiting items of each kind.
    package let counts: [InboxItem.Kind: Int]
}

/// Selects items of the inbox.
package struct InboxFilter: Sendable {
    package var kinds = InboxItem.Kind.allCases
    /// Whether to list the groups whose tasks all have a label, instead of those that wait.
    package var listsFinishedGroups = false
    /// The name of somebody who answered a contested task.
    package var annotator: String?
    /// A further condition on contested tasks.
    package var isWanted: (@Sendable (TaskDetail) -> Bool)?
    /// The tasks whose spot checks the reviewer leaves to others.
    package var skippedChecks: Set<TaskID> = []

    package init() {}
}
