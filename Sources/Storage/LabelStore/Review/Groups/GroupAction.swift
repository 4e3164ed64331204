package import QuorumCore
package import ServiceRecords

/// An expert's request to change a task group.
package struct GroupAction: Sendable {
    package enum Operation: Sendable {
        /// Agree that the group's tasks belong together.
        case confirm
        /// Take these tasks out of the group.
        case remove([TaskID])
        /// Move these tasks to a new group.
        case split([TaskID])
        /// Move the tasks of these groups into this one.
        case merge([TaskGroupID])
        /// Label all of its tasks. `errors` is a subset of the project's error kinds.
        case settle(String, errors: [String])
        /// Ungroup all of its tasks.
        case dissolve
    }

    package let operation: Operation
    /// The revision of the group that the expert saw, for detecting concurrent changes.
    package let revision: Int
    package let note: String

    package init(_ operation: Operation, revision: Int, note: String = "") {
        self.operation = operation
        self.revision = revision
        self.note = note
    }

    var action: GroupActionRecord.Action {
        switch operation {
        case .confirm: .confirm
        case .remove: .remove
        case .split: .split
        case .merge: .merge
        case .settle: .settle
        case .dissolve: .dissolve
        }
    }

    /// The other groups involved.
    var others: [TaskGroupID] {
        if case .merge(let others) = operation { others } else { [] }
    }
}

/// The result of applying or undoing a group action.
package struct GroupOutcome: Sendable, Hashable {
    package let action: GroupActionRecord
    package let group: TaskGroup
    /// The new group, after a split.
    package let newGroup: TaskGroupID?
}
